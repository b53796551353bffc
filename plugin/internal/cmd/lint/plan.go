package lint

import (
	"errors"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/planned"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	lintreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

func (o *Options) validatePlans() error {
	switch {
	case len(o.plans) > 2:
		return errors.New("--plan accepts one plan, or two that differ only in the bootstrap token")
	case len(o.plans) > 0 && o.compatibleJSON:
		return errors.New("--json does not support plans: use -o json")
	}
	return nil
}

// lintPlans evaluates the Terraform plans of --plan, and locates their findings in the modules.
func (o *Options) lintPlans(doc *lintreport.Lint, modules []*modulelint.Module) (coverage.Record, error) {
	if len(o.plans) == 0 {
		return nil, nil
	}
	sources := lists.Map(modules, func(m *modulelint.Module) *module.Module { return m.Loaded })
	in := planned.Input{Table: provider.Known(), Locate: planned.Locate(sources)}
	for _, name := range o.plans {
		data, err := workdir.ReadText(name)
		if err != nil {
			return nil, err
		}
		p, err := planned.Read(display.Clean(name), data)
		if err != nil {
			return nil, err
		}
		in.Plans = append(in.Plans, p)
	}
	answer, result, err := planned.Evaluate(in)
	if err != nil {
		return nil, err
	}
	doc.Planned = answer
	// Drop the findings that linting the module's source has already reported.
	result.Findings = slices.DeleteFunc(result.Findings, func(f model.Finding) bool {
		return slices.ContainsFunc(doc.Result.Findings, func(reported model.Finding) bool {
			return reported.Rule == f.Rule && (f.Subject == reported.Subject || strings.HasSuffix(f.Subject, "."+reported.Subject))
		})
	})
	doc.Result.Merge(model.Result{Findings: result.Findings})

	return coverage.Record{{
		Check:       coverage.Plans,
		Result:      coverage.Result{Examined: len(in.Plans), Gaps: coverage.NewGaps(coverage.Subject, result.NotEvaluated...)},
		IfNoSubject: model.NotEvaluated{ID: "plan", Because: "no plan was read", How: "name it with --plan"},
	}}, nil
}
