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
	if !p.hasDefaultSize() || !p.old.HasUnsetSize() {
		return nil // This spares most pools the search for their old entry.
	}
	if hasReplicas(p.new, p.newReplicasParent()) || m.providerIgnoresReplicas(p) || m.scalingAfter(p).Autoscaled() {
		return nil
	}
	return unsetSize(p.old, p.oldReplicasParent())
}

// applyDroppedUnsetSize counts the removal as a possible deletion, so that neither the approval of a rollout nor a
// permission to replace machines covers it.
func (p *pool) applyDroppedUnsetSize(variables []model.Placeholder) {
	cause := Cause{Path: variables[0].Field, From: variables[0].Text, Position: p.new.At(p.newReplicasParent())}
	deletion := replaces(Deleted, append([]Cause{cause}, p.Because...)).scheduled(p.Due, Deleted)
	p.Machines, p.UnderWay = nil, false
	p.setOutcome(deletion.inDoubt(model.NotEvaluated{
		ID:      "opaque-value",
		Because: "replicas of " + p.title() + " is removed and its old value is a variable, so falling back to the default size can delete machines",
		How:     "keep replicas, or " + model.SetVariablesAdvice(variables),
	}))
}
