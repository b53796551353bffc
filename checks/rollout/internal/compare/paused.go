package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

const onDeleteEndedReason = "the strategy is no longer " + OnDelete

func unpausedReason(o *model.Object) string { return o.Kind + " " + o.Name + " is no longer paused" }

func endsPause(before, after poolspec.Pause) bool { return before.Active() && !after.Active() }

func endsOnDelete(before, after poolspec.Strategy) bool {
	return before.OnDelete() && !after.OnDelete()
}

// resumeReason says how the change resumes a pool of a topology, by ending a pause or OnDelete, or
// returns "". Earlier edits may then replace machines, although this change edits no template.
func (t *topology) resumeReason(p *pool) string {
	if t.old == nil || t.new == nil {
		return ""
	}

	oldEntry := workerEntries(t.old)[p.key]
	before := poolspec.StrategyOf(p.Kind, oldEntry, t.before.workerClass(p.Kind, oldEntry))
	after := poolspec.StrategyOf(p.Kind, p.entry, t.after.workerClass(p.Kind, p.entry))
	switch {
	case endsPause(poolspec.TopologyPause(t.old), poolspec.TopologyPause(t.new)):
		return unpausedReason(t.new)
	case endsPause(poolspec.ClusterPause(t.old), poolspec.ClusterPause(t.new)):
		return unpausedReason(t.new)
	case poolspec.PauseAnnotation(oldEntry).Present() && !poolspec.PauseAnnotation(p.entry).Present():
		return cmp.Or(p.Pool, "the control plane") + " is no longer paused"
	case endsOnDelete(before, after):
		return onDeleteEndedReason
	}
	return ""
}

// pendingChangesNote says that earlier changes may be pending on a resumed pool.
func pendingChangesNote(reason string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "machines", Because: reason + ", and the base does not show whether earlier changes are pending",
		How: "run `kubectl rollout-pin explain` against the cluster to list outdated machines",
	}
}
