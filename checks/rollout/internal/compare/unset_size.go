package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// If N has no value, the rendered manifest lacks the field `replicas: ${N}`. The pool has a size all the same.

// unsetSize returns the variables without a value in the field replicas of a map in o.
func unsetSize(o *model.Object, parent model.Value) []model.Placeholder {
	return lists.Filter(o.Placeholders, func(p model.Placeholder) bool {
		return p.Use == model.FieldDropped && p.Field == parent.Path()+".replicas"
	})
}

func hasReplicas(o *model.Object, parent model.Value) bool {
	return parent.Find("replicas").Exists() || len(unsetSize(o, parent)) > 0
}

// droppedUnsetSize returns the variables of a replicas field that the change removes, if the pool then falls back
// to one machine. A pool that the change hands to an autoscaler keeps its size within the limits.
func (m *assessment) droppedUnsetSize(p *pool) []model.Placeholder {
	if !p.hasDefaultSize() || !mayHideReplicas(p.old) || hasReplicas(p.new, p.newReplicasParent()) {
		return nil
	}
	if m.providerIgnoresReplicas(p) || m.scalingAfter(p).Autoscaled() {
		return nil
	}
	return unsetSize(p.old, p.oldReplicasParent())
}
