package hooks

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// unlistedPools have left an Application. Its status omits them, because they have an owner.
type unlistedPools struct {
	// ofRemovedClusters are deleted with their cluster, so they count as if the status listed them.
	ofRemovedClusters []model.Reference
	// leftRunning must not block the sync: it does not touch them, and they may have left git long ago.
	leftRunning []*model.Object
}

func (p *Plan) findUnlistedPools(o *inventoryOwner, livePools []*model.Object, desired *model.Snapshot, removed []model.Reference) unlistedPools {
	var unlisted unlistedPools
	if o.GroupKind() != manifest.Application {
		return unlisted
	}
	isRemoved := func(ref model.Reference) bool { return slices.Contains(removed, ref) }
	mayBePruned := func(cluster model.Reference) bool {
		return isRemoved(cluster) && !slices.ContainsFunc(livePools, func(stored *model.Object) bool {
			return stored.Reference() == cluster && p.isProtected(stored)
		})
	}
	for _, pool := range inventory.OwnedPoolsOf(o.Object, livePools) {
		ref := pool.Reference()
		if !kinds.OwnsMachines(ref.GroupKind) || desired.Find(ref) != nil || isRemoved(ref) {
			continue
		}
		if slices.ContainsFunc(inventory.OwnerReferences(pool), mayBePruned) {
			unlisted.ofRemovedClusters = append(unlisted.ofRemovedClusters, ref)
		} else {
			unlisted.leftRunning = append(unlisted.leftRunning, pool)
		}
	}
	return unlisted
}

// isProtected reports whether a removed cluster opts out of deletion by each Application that lists it.
func (p *Plan) isProtected(cluster *model.Object) bool {
	listing := lists.Filter(p.owners, func(o *inventoryOwner) bool { return slices.Contains(o.inventory, cluster.Reference()) })
	return len(listing) > 0 && !slices.ContainsFunc(listing, func(o *inventoryOwner) bool { return !o.spares(cluster) })
}

// spares reports whether an object's annotation holds against this Application. The one that syncs prunes,
// whereas a child is in the plan only because it is deleted, which Prune=false does not affect.
func (o *inventoryOwner) spares(object *model.Object) bool {
	if o.parent != nil {
		return apply.OptsOutOfArgoCDDeletion(object)
	}
	return apply.OptsOutOfArgoCDPruning(object)
}

func (o *inventoryOwner) leftRunningNote(stored *model.Object) string {
	pool := stored.Reference()
	note := describeRef(pool) + " has left " + describeRef(o.Reference()) + " but keeps running, because Argo CD does not prune an object that has an owner."
	if role := kinds.RoleOf(pool.GroupKind); role == kinds.ControlPlane || role == kinds.Cluster {
		return note // Deleting it would destroy the cluster.
	}
	if apply.OptsOutOfArgoCDPruning(stored) || o.spares(stored) {
		return note // Its team means to keep it, as when they hand a cluster over.
	}
	return note + " It is in the management cluster where this Job runs. " + apply.DeletionAdvice(pool)
}
