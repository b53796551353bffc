package pools

import (
	"slices"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// desiredSize returns how many machines the pool should have, or nil if that is unknown. That is
// spec.replicas, unless an autoscaler sizes a MachinePool without updating the field. For example, GKE
// may run six nodes for months while the MachinePool asks for three.
func (p *Pool) desiredSize() *int {
	written := poolspec.SizeOf(p.Object).Replicas.Count()
	if written == nil || p.Object.GroupKind() != model.MachinePoolKind {
		return written
	}
	scaling := poolspec.ScalingOf(p.Object, p.input.Find)
	actual := statusCounter(p.Object, "replicas")
	if actual == nil || !p.isInfrastructureProvisioned() {
		return written
	}
	if !scaling.IgnoresReplicas() {
		return new(sizeWithScalewayAutoscaler(p.infrastructurePool(), *written, *actual))
	}

	if p.mayAwaitInstances() {
		return new(max(*actual, *written))
	}
	// An autoscaler does not shrink a pool below its minimum, but need not grow one that began smaller.
	least := min(*written, ptr.Deref(poolspec.Number(scaling.Limits().Min), 0))
	return new(max(*actual, least))
}

// sizeWithScalewayAutoscaler returns the size that Scaleway's autoscaler has chosen, or written for any other
// pool. The provider widens the limits to include spec.replicas. A lower value can thus still delete
// machines, which is why poolspec does not count that field as ignored.
func sizeWithScalewayAutoscaler(infrastructure *model.Object, written, actual int) int {
	if infrastructure == nil || infrastructure.Kind != "ScalewayManagedMachinePool" || !poolspec.IsTrue(infrastructure.Find("spec", "scaling", "autoscaling")) {
		return written
	}
	least := min(written, ptr.Deref(infrastructure.Find("spec", "scaling", "minSize").Count(), 0))
	most := max(written, ptr.Deref(infrastructure.Find("spec", "scaling", "maxSize").Count(), 0))
	return min(max(actual, least), most)
}

// mayAwaitInstances reports whether an autoscaled pool that is below spec.replicas may be trying to grow.
func (p *Pool) mayAwaitInstances() bool {
	gk := model.RefKind(p.infrastructureRef())
	if kind := provider.MachinePool(gk.Group, gk.Kind); kind.CopiesDesiredSize || !kind.Described() {
		return true // Cluster API's contract tells unknown providers to copy the size too.
	}
	infrastructure := p.infrastructurePool()
	return infrastructure != nil && slices.ContainsFunc(conditions.Of(infrastructure), conditions.IsAbnormal)
}

// isInfrastructureProvisioned reads the status of a MachinePool, in either API version.
func (p *Pool) isInfrastructureProvisioned() bool {
	status := p.Object.Find("status")
	return poolspec.IsTrue(status.Find("initialization", "infrastructureProvisioned")) || poolspec.IsTrue(status.Find("infrastructureReady"))
}
