package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// applySuppressions marks the findings that an annotation, comment, setting or baseline suppresses, and
// masks secrets.
//
// A pull request could roll a pool, and also add the annotation that suppresses the finding about it. So the
// suppressed findings are judged a second time, with only the suppressions of the base, the state before the
// change. Each that the base would not suppress gets a warning.
func (req *Request) applySuppressions(doc *report.Check, change *pipeline.Change, extra extraChecks) error {
	pipeline.AssignFindings(doc.Findings(), change.Scopes...) // those that were added after the gate, as for drains
	suppressible := req.allSuppressions(change, extra)
	if err := req.Suppressions.Apply(doc, suppressible); err != nil {
		return err
	}

	// Check the suppressed findings again, with only the suppressions that existed before the change.
	warnings, err := req.auditSuppressions(doc, baseSuppressions(change, suppressible).With(extra.baseSuppressions))
	if err != nil {
		return err
	}
	if trust := req.Policy.baseTrust; trust != nil {
		warnings = slices.Concat(trust.warnings, warnings) // those are about relaxed settings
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

// baseSuppressions narrows all suppressions to the objects as they were before the change.
func baseSuppressions(change *pipeline.Change, all suppression.RunInputs) suppression.RunInputs {
	inBase := suppression.RunInputs{Clock: all.Clock, Identities: all.Identities}
	for _, s := range change.Scopes {
		if s.Base != nil {
			inBase.Snapshots = append(inBase.Snapshots, s.Base)
		}
	}
	return inBase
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
			return false // a pool that rolls in several clusters, for example, is reported for each
		}
		s := statement{f.Rule, f.Subject, f.Message, *f.Object, f.Position, f.Suppressed != nil}
		repeated := seen[s]
		seen[s] = true
		return repeated
	})
}
