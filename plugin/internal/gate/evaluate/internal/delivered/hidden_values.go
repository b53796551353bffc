package delivered

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// hiddenChangesByDependent finds the objects that may change although their rendered manifests do not.
//
// Suppose that a machine template takes its image from a Helm value that SOPS encrypts, and the ciphertext
// is edited. Both revisions render the same placeholder, so only WhyMayChange of the template's Outcome
// shows the edit. The result maps each user of the template, such as its pool, to that Outcome.
func hiddenChangesByDependent(scope *pipeline.Scope) map[model.Reference]*apply.Outcome {
	byDependent := map[model.Reference]*apply.Outcome{}
	for _, o := range scope.Outcomes() {
		if o.WhyMayChange.IsZero() {
			continue
		}
		for dependent := range scope.Dependencies().Users(o.Reference) {
			byDependent[dependent] = cmp.Or(byDependent[dependent], o)
		}
	}
	return byDependent
}

func hiddenValueNote(hiddenChange *apply.Outcome) model.NotEvaluated {
	how := apply.HiddenChangeAdvice(hiddenChange)
	return model.NotEvaluated{ID: "opaque-value", Object: hiddenChange.RenderedInHead[0].Ref(), Because: hiddenChange.WhyMayChange.String(), How: how}
}

// nondeterministicRenderFindings reports the objects that differ on every render, as with randAlphaNum in a chart.
func nondeterministicRenderFindings(mgmt management.Cluster) []model.Finding {
	var out []model.Finding
	for _, o := range mgmt.Scope.Outcomes() {
		if o.UnstableField != nil && isReported(mgmt, o) {
			out = append(out, delivery.Unstable(syncplan.LastManifest(o), o.UnstableField.Field, o.UnstableField.Reason.String()))
		}
	}
	return out
}

// claimsMachinesStay reports whether a verdict says that existing machines stay, which an unreadable
// value could make wrong.
func claimsMachinesStay(p verdict.Pool, outcome *apply.Outcome) bool {
	if !p.StartsNoRollout() {
		return false
	}
	hasNoMachinesYet := p.Empty() || certainlyNew(outcome)
	return !hasNoMachinesYet
}

func certainlyNew(o *apply.Outcome) bool {
	if o == nil {
		return false
	}
	return o.Action == apply.Create && o.WhyMayChange.IsZero()
}

// cannotRoll reports whether a pool that the rules could not evaluate is certain not to roll. outcome is
// what the sync does to the pool's object. Only a comparison of two git revisions can prove this.
func cannotRoll(mgmt management.Cluster, r *rollout.Rollout, outcome *apply.Outcome) bool {
	if outcome == nil || !mgmt.Change.ComparesRevisions() {
		return false
	}
	if certainlyNew(outcome) {
		// The rules stopped at a placeholder such as ${VERSION}. No value of it makes a new pool roll.
		return len(outcome.Desired[0].Placeholders) > 0
	}

	// An existing pool stays as it is if the change touches neither it nor any object that the rules read.
	if mgmt.Scope.IsAffected(outcome.Reference) {
		return false
	}
	for _, input := range r.Inputs {
		if o := mgmt.Scope.Outcome(input); o != nil && o.Changes() {
			return false
		}
	}
	return true
}
