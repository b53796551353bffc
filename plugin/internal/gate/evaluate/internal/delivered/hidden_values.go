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

// ReviewAdvice is the last remedy for whatever cannot be evaluated.
const ReviewAdvice = "review the change and approve it with `kubectl rollout-pin approve`"

// hiddenChangesByDependent finds the objects that may change although their rendered manifests do not. If a
// template takes its image from an encrypted value whose ciphertext changes, both revisions show the same
// placeholder, and the template's Outcome has a WhyMayChange. The result maps each object that depends on
// the template, such as its pool, to that Outcome.
func hiddenChangesByDependent(plan *pipeline.Scope) map[model.Reference]*apply.Outcome {
	byDependent := map[model.Reference]*apply.Outcome{}
	for _, o := range plan.Outcomes() {
		if o.WhyMayChange.IsZero() {
			continue
		}
		for dependent := range plan.Dependencies().Users(o.Reference) {
			byDependent[dependent] = cmp.Or(byDependent[dependent], o)
		}
	}
	return byDependent
}

func hiddenValueNote(hiddenChange *apply.Outcome) model.NotEvaluated {
	how := ReviewAdvice + ", or pipe the decrypted and rendered manifests to `check -f -`"
	if hiddenChange.Remedy != "" {
		how = hiddenChange.Remedy + ", or " + ReviewAdvice
	}
	return model.NotEvaluated{ID: "opaque-value", Object: hiddenChange.RenderedInHead[0].Ref(), Because: hiddenChange.WhyMayChange.String(), How: how}
}

// unstableObjects reports the objects that differ on every render, as with randAlphaNum in a chart.
func unstableObjects(mgmt management.Cluster) []model.Finding {
	var out []model.Finding
	for _, o := range mgmt.SyncPlan.Outcomes() {
		if o.UnstableField != nil && isReported(mgmt, o) {
			out = append(out, delivery.Unstable(syncplan.LastManifest(o), o.UnstableField.Field, o.UnstableField.Reason.String()))
		}
	}
	return out
}

// claimsMachinesStay reports whether a verdict says that existing machines stay, which an unreadable
// value could make wrong.
func claimsMachinesStay(p verdict.Pool, outcome *apply.Outcome) bool {
	if p.Rolls != rollout.No {
		return false
	}
	return !p.Empty() && !certainlyNew(outcome)
}

func certainlyNew(o *apply.Outcome) bool {
	if o == nil {
		return false
	}
	return o.Action == apply.Create && o.WhyMayChange.IsZero()
}

// cannotRoll reports whether an unknown verdict can safely become "no". Between two git revisions, that
// is so if none of the pool's inputs changed, or if the pool is new and has placeholders, which made
// its verdict unknown.
func cannotRoll(mgmt management.Cluster, r *rollout.Rollout, outcome *apply.Outcome) bool {
	switch {
	case outcome == nil, !mgmt.Change.ComparesRevisions():
		return false
	case certainlyNew(outcome):
		return len(outcome.Desired[0].Placeholders) > 0
	case mgmt.SyncPlan.IsAffected(outcome.Reference):
		return false
	}
	for _, input := range r.Inputs {
		if o := mgmt.SyncPlan.Outcome(input); o != nil && o.Changes() {
			return false
		}
	}
	return true
}
