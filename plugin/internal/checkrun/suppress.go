package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// suppress applies suppressions as far as the gate trusts them, and hides the secrets of both sides.
func (req *Request) suppress(doc *report.Check, change *pipeline.Change, gated evaluate.GateResult, others otherChecks) error {
	judged := suppression.Judged{Clock: req.Now}
	judged.Covers = func(object *model.Object) bool {
		return req.Selects(object) && slices.ContainsFunc(change.Scopes, func(s *pipeline.Scope) bool { return s.Reports(object) })
	}
	for _, s := range change.Scopes {
		judged.Snapshots = append(judged.Snapshots, s.Desired)
	}
	judged = judged.With(others.head)
	for _, s := range change.Scopes {
		if s.Base != nil {
			judged.Snapshots = append(judged.Snapshots, s.Base)
		}
	}
	if err := req.Suppressions.Apply(doc, judged); err != nil {
		return err
	}

	inBase := suppression.Judged{Clock: req.Now}
	for _, target := range gated.Targets {
		if target.Change.Base != nil {
			inBase.Snapshots = append(inBase.Snapshots, target.Change.Base)
		}
	}
	warnings, err := req.auditSuppressions(doc, inBase.With(others.base))
	if err != nil {
		return err
	}
	if trust := req.Policy.trust; trust != nil {
		warnings = slices.Concat(trust.relaxed, warnings)
	}
	doc.Merge(model.Result{Findings: warnings})
	return nil
}

// auditSuppressions returns a warning for each suppression of a failing finding that the base does
// not have. Where the base is binding, it also lifts them.
func (req *Request) auditSuppressions(doc *report.Check, inBase suppression.Judged) ([]model.Finding, error) {
	suppressed := lists.Filter(doc.Findings(), req.Policy.audits)
	if len(suppressed) == 0 || req.Suppressions.WriteBaseline != "" {
		return nil, nil
	}

	trusted, err := req.trustedSuppressor(inBase)
	if err != nil {
		return nil, err
	}
	again := lists.Map(suppressed, func(f *model.Finding) *model.Finding {
		open := *f
		open.Suppressed = nil
		return &open
	})
	trusted.Apply(again)

	binding := req.Policy.baseIsBinding()
	var warnings []model.Finding
	for i, f := range suppressed {
		if again[i].Suppressed != nil {
			continue
		}
		warning := weakened("the change suppresses "+f.Rule+" by "+f.Suppressed.By, f.Subject, f.Position, binding)
		warning.Object = f.Object
		warnings = append(warnings, warning)
		if binding {
			f.Suppressed = nil
		}
	}
	return warnings, nil
}

// audits reports whether a finding is suppressed, and that opens the gate.
func (p Policy) audits(f *model.Finding) bool {
	switch {
	case f.Suppressed == nil:
		return false
	case gate.Enforces(f.Rule):
		return true
	case p.baseRef == "", !p.Gates():
		return false
	}
	// A refused change gets no rollout verdict, so suppressing the refusal opens the gate too.
	return report.Context{FailOn: p.options.FailOn}.Fails(&model.Finding{Severity: f.Severity})
}

// trustedSuppressor knows only the suppressions that the change cannot have added.
func (req *Request) trustedSuppressor(inBase suppression.Judged) (suppress.Suppressor, error) {
	s, err := req.Suppressions.Suppressor("check", inBase)
	if trust := req.Policy.trust; trust != nil {
		s.Ignores = trust.ignores
		if !req.Policy.options.Given["baseline"] {
			s.Baseline = trust.baseline
		}
	}
	return s, err
}
