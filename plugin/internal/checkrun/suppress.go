package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// applySuppressions marks the findings that an annotation, comment, setting or baseline suppresses, and
// masks secrets. It then compares these suppressions with those before the change (the base), so that a
// change cannot pass by suppressing its own findings.
func (req *Request) applySuppressions(doc *report.Check, change *pipeline.Change, gateResult evaluate.GateResult, extra extraChecks) error {
	suppressible := req.allSuppressions(change, extra)
	if err := req.Suppressions.Apply(doc, suppressible); err != nil {
		return err
	}

	// Check the suppressed findings again, with only the suppressions that existed before the change.
	inBase := suppression.RunInputs{Clock: req.Now, Identities: suppressible.Identities}
	for _, target := range gateResult.Targets {
		if target.Change.Base != nil {
			inBase.Snapshots = append(inBase.Snapshots, target.Change.Base)
		}
	}
	warnings, err := req.auditSuppressions(doc, inBase.With(extra.baseSuppressions))
	if err != nil {
		return err
	}
	if trust := req.Policy.baseTrust; trust != nil {
		warnings = slices.Concat(trust.warnings, warnings)
	}
	doc.Merge(model.Result{Findings: warnings})
	doc.Result.Findings = withoutRepetitions(doc.Result.Findings)
	return nil
}

// allSuppressions collects the objects and comments that may suppress a finding, those of the head first.
func (req *Request) allSuppressions(change *pipeline.Change, extra extraChecks) suppression.RunInputs {
	suppressible := suppression.RunInputs{Clock: req.Now, Identities: pipeline.Identities(change), Covers: req.Selects}
	for _, s := range change.Scopes {
		suppressible.Snapshots = append(suppressible.Snapshots, s.Desired)
	}
	suppressible = suppressible.With(extra.headSuppressions)
	for _, s := range change.Scopes {
		if s.Base != nil {
			suppressible.Snapshots = append(suppressible.Snapshots, s.Base)
		}
	}
	return suppressible
}

// withoutRepetitions reports a finding once if several management clusters get it from one line, as from
// a HelmRelease that they share. Until the suppressions are applied, each cluster needs its own.
func withoutRepetitions(findings []model.Finding) []model.Finding {
	type statement struct {
		rule, subject, message string
		object                 model.ObjectRef
		at                     model.Position
		suppressed             bool
	}
	seen := map[statement]bool{}
	return slices.DeleteFunc(findings, func(f model.Finding) bool {
		if !identity.CountsOnce(&f) {
			return false
		}
		s := statement{f.Rule, f.Subject, f.Message, *f.Object, f.Position, f.Suppressed != nil}
		repeated := seen[s]
		seen[s] = true
		return repeated
	})
}

// auditSuppressions returns a warning for each failing finding whose suppression the base revision
// lacks. If only the base's suppressions count, it also removes that suppression.
func (req *Request) auditSuppressions(doc *report.Check, inBase suppression.RunInputs) ([]model.Finding, error) {
	suppressed := lists.Filter(doc.Findings(), req.Policy.needsAudit)
	if len(suppressed) == 0 || req.Suppressions.WriteBaseline != "" {
		return nil, nil
	}

	trusted, err := req.trustedSuppressor(inBase)
	if err != nil {
		return nil, err
	}
	judgedByBase := lists.Map(suppressed, func(f *model.Finding) *model.Finding {
		unsuppressed := *f
		unsuppressed.Suppressed = nil
		return &unsuppressed
	})
	trusted.Apply(judgedByBase)

	onlyBaseCounts := req.Policy.baseOverridesChange()
	var warnings []model.Finding
	for i, f := range suppressed {
		if judgedByBase[i].Suppressed != nil {
			continue
		}
		warning := weakenedGateFinding("the change suppresses "+f.Rule+" by "+f.Suppressed.By, f.Subject, f.Position, onlyBaseCounts)
		warning.Object = f.Object
		warning.Folder = f.Folder
		warnings = append(warnings, warning)
		if onlyBaseCounts {
			f.Suppressed = nil
		}
	}
	return warnings, nil
}

// needsAudit reports whether a finding is suppressed, and would otherwise fail a gated check.
func (p Policy) needsAudit(f *model.Finding) bool {
	switch {
	case f.Suppressed == nil:
		return false
	case gate.Enforces(f.Rule):
		return true
	case p.baseRef == "", !p.IsGated():
		return false
	}
	// Audit every failing finding: a change that admission refuses has no rollout verdict, so
	// suppressing that refusal would let its rollout pass the gate.
	return report.Context{FailOn: p.options.FailOn}.Fails(&model.Finding{Severity: f.Severity})
}

// trustedSuppressor returns a suppressor with only the suppressions that the change cannot have added.
func (req *Request) trustedSuppressor(inBase suppression.RunInputs) (suppress.Suppressor, error) {
	s, err := req.Suppressions.Suppressor("check", inBase)
	s.Identities = s.Identities.BeforeChange()
	if trust := req.Policy.baseTrust; trust != nil {
		s.Ignores = trust.ignores
		if !req.Policy.options.Given["baseline"] {
			s.Baseline = trust.baseline
		}
	}
	return s, err
}
