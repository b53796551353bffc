package hooks

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// unlistedPools have left an Application. Its status omits them, because they have an owner.
type unlistedPools struct {
	// ofRemovedClusters are deleted with their cluster, so they count as if the status listed them.
	ofRemovedClusters []model.Reference
	// leftRunning must not block the sync: it does not touch them, and they may have left git long ago.
	leftRunning []model.Reference
}

func (o *inventoryOwner) findUnlistedPools(livePools []*model.Object, desired *model.Snapshot, removed []model.Reference) unlistedPools {
	var unlisted unlistedPools
	if o.GroupKind() != manifest.Application {
		return unlisted
	}
	isRemoved := func(ref model.Reference) bool { return slices.Contains(removed, ref) }
	mayBePruned := func(cluster model.Reference) bool {
		return isRemoved(cluster) && !slices.ContainsFunc(livePools, func(stored *model.Object) bool {
			return stored.Reference() == cluster && apply.OptsOutOfArgoCDPruning(stored)
		})
	}
	for _, pool := range inventory.OwnedPoolsOf(o.Object, livePools) {
		ref := pool.Reference()
		if !kinds.OwnsMachines(ref.GroupKind) || contains(desired, ref) || isRemoved(ref) {
			continue
		}
		if slices.ContainsFunc(inventory.OwnerReferences(pool), mayBePruned) {
			unlisted.ofRemovedClusters = append(unlisted.ofRemovedClusters, ref)
		} else {
			unlisted.leftRunning = append(unlisted.leftRunning, ref)
		}
	}
	return unlisted
}

func (o *inventoryOwner) leftRunningNote(pool model.Reference) string {
	note := describeRef(pool) + " has left " + describeRef(o.Reference()) + " but keeps running, because Argo CD does not prune an object that has an owner."
	if role := kinds.RoleOf(pool.GroupKind); role == kinds.ControlPlane || role == kinds.Cluster {
		return note // Deleting it would destroy the cluster.
	}
	return note + " " + apply.DeletionAdvice(pool)
}
