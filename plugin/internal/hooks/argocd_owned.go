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

// poolsLeftRunning finds the pools that have left an Application, and that its status omits because they have
// an owner. They must not block the sync: it does not touch them, and they may have left git long ago. The pools
// of a removed cluster are not among them, since the comparison reads those with their cluster.
func (o *inventoryOwner) poolsLeftRunning(livePools []*model.Object, desired *model.Snapshot, removed []model.Reference) []model.Reference {
	if o.GroupKind() != manifest.Application {
		return nil
	}
	isRemoved := func(ref model.Reference) bool { return slices.Contains(removed, ref) }
	return lists.FilterMap(inventory.OwnedPoolsOf(o.Object, livePools), func(pool *model.Object) (model.Reference, bool) {
		ref := pool.Reference()
		isCompared := contains(desired, ref) || isRemoved(ref) || slices.ContainsFunc(inventory.OwnerReferences(pool), isRemoved)
		return ref, kinds.OwnsMachines(ref.GroupKind) && !isCompared
	})
}

func (o *inventoryOwner) leftRunningNote(pool model.Reference) string {
	note := describeRef(pool) + " has left " + describeRef(o.Reference()) + " but keeps running, because Argo CD does not prune an object that has an owner."
	if role := kinds.RoleOf(pool.GroupKind); role == kinds.ControlPlane || role == kinds.Cluster {
		return note // Deleting it would destroy the cluster.
	}
	return note + " " + apply.DeletionAdvice(pool)
}
