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
	if p.before == nil || p.isRejected() || p.isUserProvisioned() {
		return false
	}

	dropsSize := p.dropsAllOf(sizeFields) || p.after.Version() != "v1alpha1" && p.dropsAllOf(sizeFieldsSinceV1beta1)
	if !dropsSize || !p.applyRemovesSize() {
		return false
	}

	oldReplicas := p.oldSize()
	return oldReplicas == nil || *oldReplicas != 0
}

func (p *pool) oldSize() *int {
	return cmp.Or(poolspec.SizeOf(p.before).Replicas.Count(), p.before.Get("spec", "nodeCount").Count(), p.before.Get("status", "replicas").Count())
}

// scaleToZeroEffect is the effect of dropping the pool's size, which deletes its machines.
func (p *pool) scaleToZeroEffect() effect {
	return effect{rolls: nodepool.Yes, field: "spec.replicas", edits: editAt(p.after, p.after.Get("spec", "replicas")), reason: sizeDropped}
}

var (
	sizeFields = []string{"replicas", "nodeCount", "autoScaling"}
	// The API server prunes nodeCount from these versions, unless it validates fields strictly.
	sizeFieldsSinceV1beta1 = []string{"replicas", "autoScaling"}
)

func (p *pool) dropsAllOf(fields []string) bool {
	return hasSize(p.before, fields) && !hasSize(p.after, fields)
}

func hasSize(o *model.Object, fields []string) bool {
	if o.HasUnsetSize() {
		return true
	}
	return slices.ContainsFunc(fields, func(field string) bool { return o.Get("spec", field).Exists() })
}

// applyRemovesSize reports whether applying the manifest removes the size. It does not if another manager
// may own the field.
func (p *pool) applyRemovesSize() bool {
	return slices.ContainsFunc(sizeFields, func(field string) bool { return ownership.Removes(p.before, p.after, "spec", field) })
}
