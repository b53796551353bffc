package hooks

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// unlistedPools finds the pools that have left an Application, and that its status omits because they have an
// owner. They are deleted only if that owner, their cluster, is among the removed objects. The others must
// not block the sync: it does not touch them, and they may have left git long ago.
func (o *inventoryOwner) unlistedPools(livePools []*model.Object, desired *model.Snapshot, removed []model.Reference) (withCluster, leftRunning []model.Reference) {
	if o.GroupKind() != manifest.Application {
		return nil, nil
	}
	isRemoved := func(ref model.Reference) bool { return slices.Contains(removed, ref) }
	for _, pool := range inventory.OwnedPoolsOf(o.Object, livePools) {
		switch ref := pool.Reference(); {
		case contains(desired, ref), isRemoved(ref): // The comparison has it already.
		case slices.ContainsFunc(inventory.OwnerReferences(pool), isRemoved):
			withCluster = append(withCluster, ref)
		case kinds.OwnsMachines(ref.GroupKind):
			leftRunning = append(leftRunning, ref)
		}
	}
	return withCluster, leftRunning
}

func (o *inventoryOwner) leftRunningNote(pool model.Reference) string {
	note := describeRef(pool) + " has left " + describeRef(o.Reference()) + " but keeps running, because Argo CD does not prune an object that has an owner."
	if role := kinds.RoleOf(pool.GroupKind); role == kinds.ControlPlane || role == kinds.Cluster {
		return note // Deleting it would destroy the cluster.
	}
	return note + " Unless it has moved to another Application, " + apply.DeleteByHand(pool)
}
