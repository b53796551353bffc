package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Removed lists the owners of machines that are in base but not in desired. Both snapshots must come
// from the same files.
func Removed(desired, base *model.Snapshot) []*model.Object {
	return slices.DeleteFunc(base.All(), func(o *model.Object) bool {
		_, stays := desired.Get(o.GroupKind(), o.Namespace, o.Name)
		return stays || !ownsMachines(o)
	})
}

// ownsMachines is false for generated objects, which are deleted through their Cluster's topology.
func ownsMachines(o *model.Object) bool {
	if _, generated := o.Label(wellknown.TopologyOwnedLabel); generated {
		return false
	}
	// Some control planes, such as AzureManagedControlPlane, are in the infrastructure group.
	isProviderKind := IsRelevantKind(o.GroupKind()) || strings.HasPrefix(o.Group(), "controlplane.")
	isControlPlane := isProviderKind && kinds.NamedLikeControlPlane(o.Kind)
	return isControlPlane || slices.Contains([]model.GroupKind{model.ClusterKind, model.MachineDeploymentKind, model.MachinePoolKind}, o.GroupKind())
}

// removedPool returns the verdict for a removed object. It is unknown, because manifests do not show
// whether the deploy tool prunes it.
func (m *assessment) removedPool(o *model.Object) *pool {
	p := m.newStandalonePool(o)
	if o.Kind == model.ClusterKind.Kind {
		p.Machines = totalReplicas(o)
	}
	p.setOutcome(unknown(model.NotEvaluated{
		ID: model.RemovalNoteID, Because: "it is no longer in the input: if pruning is enabled, its machines are deleted",
		How: "confirm the removal, and check whether Argo CD, Flux or kubectl apply --prune will delete it",
	}))
	return p
}

// totalReplicas sums the replicas in a Cluster's topology. It returns nil if any is unset.
func totalReplicas(cluster *model.Object) *int {
	topology := cluster.Get("spec", "topology")
	parts := []model.Value{topology.Get("controlPlane")}
	for _, workerKind := range model.WorkerLists {
		parts = append(parts, topology.Get("workers", workerKind.Field).Items()...)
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
