package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

const leftOnDelete = "the strategy is no longer " + OnDelete

func unpaused(o *model.Object) string { return o.Kind + " " + o.Name + " is no longer paused" }

func ends(before, after poolspec.Pause) bool { return before.Active() && !after.Active() }

func endsOnDelete(before, after poolspec.Strategy) bool {
	return before.OnDelete() && !after.OnDelete()
}

// resumed says what kept earlier changes from the machines of an entry and does no longer.
// If it is not empty, machines may be replaced although nobody edits them now.
func (t *topology) resumed(p *pool) string {
	if t.old == nil || t.new == nil {
		return ""
	}

	oldEntry := entries(t.old)[p.key]
	before := poolspec.StrategyOf(p.Kind, oldEntry, t.before.workerClass(p.Kind, oldEntry))
	after := poolspec.StrategyOf(p.Kind, p.entry, t.after.workerClass(p.Kind, p.entry))
	switch {
	case ends(poolspec.TopologyPause(t.old), poolspec.TopologyPause(t.new)):
		return unpaused(t.new)
	case ends(poolspec.ClusterPause(t.old), poolspec.ClusterPause(t.new)):
		return unpaused(t.new)
	case poolspec.PauseAnnotation(oldEntry).Present() && !poolspec.PauseAnnotation(p.entry).Present():
		return cmp.Or(p.Pool, "the control plane") + " is no longer paused"
	case endsOnDelete(before, after):
		return leftOnDelete
	}
	return ""
}

// waiting is the evidence that is missing about earlier changes.
func waiting(why string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "machines", Because: why + ", and the base does not show whether earlier changes are pending",
		How: "run `kubectl rollout-pin explain` against the cluster to list outdated machines",
	}
}
