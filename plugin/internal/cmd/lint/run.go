package lint

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	lintreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// Run lints the Terraform modules, the plans of --plan and the manifests of --filename, and writes one
// report. If a module or the manifests cannot be read, it still reports on the rest, and then fails.
func (o *Options) Run(ctx context.Context) error {
	if o.strict && o.FailOn != "info" {
		o.FailOn = "warning"
	}
	if o.diff { // The diff takes the place of the report on standard output.
		o.Destinations = slices.DeleteFunc(o.Destinations, func(t cli.Destination) bool { return t.File == "-" })
	}
	o.warnOfUnknownRules()

	// A tree is the files of one named folder, and may contain several modules.
	trees, readErrs := modulelint.ReadTrees(o.Dirs)
	modules, err := o.linter().Modules(trees)
	readErrs = errors.Join(readErrs, err)
	if o.fix {
		if modules, err = o.fixModules(trees, modules); err != nil {
			return errors.Join(readErrs, err)
		}
	}

	doc := &lintreport.Lint{ShowUnknown: o.showUnknown, Contract: o.contract, Role: o.role}
	doc.Name = "lint"
	reported := map[string]bool{} // Modules that share a file report its findings once.
	for _, m := range modules {
		m.AddTo(doc, reported)
	}

	planCoverage, err := o.lintPlans(doc, modules)
	if err != nil {
		return errors.Join(readErrs, err)
	}
	manifests, manifestCoverage, err := o.lintManifests(ctx, doc)
	readErrs = errors.Join(readErrs, err)
	nothingToReport := len(doc.Modules) == 0 && manifests == nil
	if readErrs != nil && nothingToReport {
		return readErrs
	}

	// The report says what was checked, so that checking nothing is not a pass.
	record := slices.Concat(o.moduleCoverage(trees, modules), planCoverage, manifestCoverage)
	doc.AddCoverage(record)
	reportErr := o.SuppressAndWrite(doc, suppression.RunInputs{
		Clock:     o.Clock,
		Snapshots: []*model.Snapshot{manifests},
		Comments:  modulelint.Comments(modules),
		Symptoms:  modulelint.Symptoms(modules),
	})
	return finalError(readErrs, reportErr)
}

// finalError lets unreadable input override the exit code that the findings call for.
func finalError(readErrs, reportErr error) error {
	switch {
	case readErrs == nil:
		return reportErr
	case reportErr == nil, errors.As(reportErr, new(cli.ExitError)):
		return readErrs
	default:
		return errors.Join(readErrs, reportErr)
	}
}

// moduleCoverage notes each named folder in which no pool module was checked. It returns nil if the
// user named no folder.
func (o *Options) moduleCoverage(trees []*module.Tree, modules []*modulelint.Module) coverage.Record {
	if len(o.Dirs) == 0 {
		return nil
	}

	const how = "name a module's own folder, without --recursive"
	var missed []model.NotEvaluated
	for _, tree := range trees {
		if !slices.ContainsFunc(modules, func(m *modulelint.Module) bool { return m.Tree.Name == tree.Name }) {
			missed = append(missed, model.NotEvaluated{ID: "input", Because: "no pool module was checked in " + tree.Name, How: how})
		}
	}
	return coverage.Record{{
		Check:       coverage.Modules,
		Result:      coverage.Result{Examined: len(modules), Gaps: coverage.NewGaps(coverage.Subject, missed...)},
		IfNoSubject: model.NotEvaluated{ID: "input", Because: "no pool module was read", How: how},
	}}
}

// warnOfUnknownRules only warns, because the command line may have been written for another linter.
func (o *Options) warnOfUnknownRules() {
	for _, id := range o.allowWarnings {
		if !slices.ContainsFunc(catalog.Rules(), func(m model.Meta) bool { return m.ID == id }) {
			fmt.Fprintf(o.InputOptions.ErrOut, "--allow-warning: no rule has the id %s\n", display.Clean(id))
		}
	}
}

func (o *Options) linter() modulelint.Linter {
	return modulelint.Linter{
		Runtime: module.Runtime(o.Runtime), RuntimeExplicit: o.runtimeGiven, Recursive: o.Recursive,
		Ignore: o.Ignore, AllowWarnings: o.allowWarnings, Log: o.InputOptions.ErrOut,
	}
}
