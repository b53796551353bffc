package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Removed finds what owns machines in the base and is no longer in the input, where
// both are the same files.
func Removed(desired, base *model.Snapshot) []*model.Object {
	return slices.DeleteFunc(base.All(), func(o *model.Object) bool {
		_, stays := desired.Get(o.GroupKind(), o.Namespace, o.Name)
		return stays || !ownsMachines(o)
	})
}

// ownsMachines is false for what a topology makes, which goes with its Cluster or its entry.
func ownsMachines(o *model.Object) bool {
	if _, made := o.Label(OwnedLabel); made {
		return false
	}
	isPlane := strings.HasPrefix(o.Group(), "controlplane.") && strings.HasSuffix(o.Kind, "ControlPlane")
	return isPlane || slices.Contains([]model.GroupKind{ClusterKind, DeploymentKind, MachinePoolKind}, o.GroupKind())
}

// pruned is the verdict about a removed object. Whether somebody prunes it cannot be
// seen in manifests, so nobody can say that nothing happens.
func (m *assessment) pruned(o *model.Object) *pool {
	p := m.poolOf(o)
	if o.Kind == ClusterKind.Kind {
		p.Machines = allMachines(o)
	}
	p.lack(model.Pruned("it", "its machines"))
	return p
}

// allMachines counts what a topology asks for, nil where that cannot be told.
func allMachines(cluster *model.Object) *int {
	topology := cluster.Get("spec", "topology")
	parts := []model.Value{topology.Get("controlPlane")}
	for _, lane := range lanes {
		parts = append(parts, topology.Get("workers", lane.list).Items()...)
	}

	sum := 0
	for _, part := range parts {
		n, known := part.Get("replicas").Int()
		if !known {
			return nil
		}
		sum += n
	}
	return &sum
}
