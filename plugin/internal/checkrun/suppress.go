package checkrun

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// suppressions decides which findings about a change are suppressed. The evaluation and the report must
// agree on that, or a suppressed refusal could hide a rollout. Most evaluations have no error, so the
// suppressors are built on first use.
type suppressions struct {
	policy         Policy
	writesBaseline bool
	inputs         func() suppression.RunInputs
	// all has every suppression, and trusted only those that the change cannot have added.
	all, trusted func() suppress.Suppressor
}

func (req *Request) newSuppressions(change *pipeline.Change, extra extraChecks) suppressions {
	inputs := sync.OnceValue(func() suppression.RunInputs { return req.allSuppressions(change, extra) })
	return suppressions{
		policy:         req.Policy,
		writesBaseline: req.Suppressions.WriteBaseline != "",
		inputs:         inputs,
		all:            sync.OnceValue(func() suppress.Suppressor { return req.Suppressions.LoadedSuppressor("check", inputs()) }),
		trusted: sync.OnceValue(func() suppress.Suppressor {
			return req.trustedSuppressor(baseSuppressions(change, inputs()).With(extra.baseSuppressions))
		}),
	}
}

// ignoresByFile reports whether an entry of the setting ignore has the key file, before or after the change.
func (req *Request) ignoresByFile() bool {
	entries := req.Suppressions.Ignores
	if trust := req.Policy.baseTrust; trust != nil {
		entries = slices.Concat(entries, trust.ignores)
	}
	return slices.ContainsFunc(entries, func(entry suppress.Ignore) bool { return entry.File != "" })
}

// mark marks the suppressed findings during the evaluation, before there is a report for the warnings.
func (s suppressions) mark(findings []*model.Finding) {
	s.all().Apply(findings)
	s.audit(findings)
}

// applySuppressions marks the findings that an annotation, comment, setting or baseline suppresses, and
// masks secrets.
func (req *Request) applySuppressions(doc *check.Check, change *pipeline.Change, extra extraChecks) error {
	pipeline.AssignFindings(doc.Findings(), change.Scopes...) // those that were added after the gate, as for drains
	s := req.newSuppressions(change, extra)
	if err := req.Suppressions.ApplyKeepingPaths(doc, s.inputs()); err != nil {
		return err
	}

	warnings := s.audit(doc.Findings())
	if trust := req.Policy.baseTrust; trust != nil {
		warnings = slices.Concat(trust.warnings, req.Policy.permissionsLeftInJobs(change), warnings) // those are about edited settings
	}
	doc.Merge(model.Result{Findings: warnings})
	doc.Result.Findings = withoutRepetitions(doc.Result.Findings)
	req.Suppressions.MaskPaths(doc, s.inputs())
	return nil
}

// allSuppressions collects the objects and comments that may suppress a finding, those of the head first.
func (req *Request) allSuppressions(change *pipeline.Change, extra extraChecks) suppression.RunInputs {
	suppressible := suppression.RunInputs{Clock: req.Now, Identities: change.Identities(), Covers: req.Selects}
	for _, s := range change.Scopes {
		suppressible.Snapshots = append(suppressible.Snapshots, s.Desired)
	}
	suppressible = suppressible.With(extra.headSuppressions)
	for _, s := range change.Scopes {
		if s.Base != nil {
			suppressible.Snapshots = append(suppressible.Snapshots, s.BaseWithLostPools())
		}
	}
	return suppressible
}

// baseSuppressions narrows all suppressions to the objects as they were before the change.
func baseSuppressions(change *pipeline.Change, all suppression.RunInputs) suppression.RunInputs {
	inBase := suppression.RunInputs{Clock: all.Clock, Identities: all.Identities}
	for _, s := range change.Scopes {
		if s.Base != nil {
			inBase.Snapshots = append(inBase.Snapshots, s.BaseWithLostPools())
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
