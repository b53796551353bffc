package predict

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// scalesToZeroByOmission reports whether the change drops the size of a pool that has machines. With
// neither replicas nor autoScaling, the operator scales it to zero.
func (p *pool) scalesToZeroByOmission() bool {
	if p.old == nil || p.rejection != "" {
		return false
	}
	if len(p.changedImmutableFields()) > 0 || p.isUserProvisioned() {
		return false
	}

	dropsSize := !hasSize(p.object) && hasSize(p.old)
	if !dropsSize || !p.applyRemovesSize() {
		return false
	}

	oldReplicas := p.oldSize()
	return oldReplicas == nil || *oldReplicas != 0
}

func (p *pool) oldSize() *int {
	return cmp.Or(poolspec.SizeOf(p.old).Replicas.Count(), p.old.Get("spec", "nodeCount").Count(), p.old.Get("status", "replicas").Count())
}

// scaleToZeroEffect is the effect of dropping the pool's size, which deletes its machines.
func (p *pool) scaleToZeroEffect() effect {
	return effect{rolls: nodepool.Yes, field: "spec.replicas", edits: editAt(p.object, p.object.Get("spec", "replicas")), reason: sizeDropped}
}

var sizeFields = []string{"replicas", "nodeCount", "autoScaling"}

func hasSize(o *model.Object) bool {
	if slices.ContainsFunc(o.Placeholders, func(v model.Placeholder) bool { return v.Use == model.FieldDropped }) {
		return true // it may be a variable without a value
	}
	return slices.ContainsFunc(sizeFields, func(field string) bool { return o.Get("spec", field).Exists() })
}

// applyRemovesSize reports whether applying the manifest removes the size. It does not if another manager
// may own the field.
func (p *pool) applyRemovesSize() bool {
	return slices.ContainsFunc(sizeFields, func(field string) bool { return ownership.Removes(p.old, p.object, "spec", field) })
}
