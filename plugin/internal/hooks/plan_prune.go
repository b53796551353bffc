package hooks

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// prunableObjects returns the live objects that a Flux or Argo CD sync may delete, as far as they matter
// for machines. A sync prunes what is in the inventory of a Kustomization, HelmRelease or Application,
// but is not among the desired objects of the new revision.
//
// It corrects the plan's inventories first, which the rest of the comparison relies on too.
func (p *Plan) prunableObjects(ctx context.Context, cluster *source.Cluster, desired *model.Snapshot) ([]*model.Object, error) {
	livePools, err := live.Prunable(ctx, cluster) // These include Clusters and ClusterClasses.
	if err != nil {
		return nil, err
	}

	var removed []model.Reference
	for _, owner := range p.owners {
		owner.inventory = owner.effectiveInventory(livePools)
		removed = append(removed, lists.Filter(owner.inventory, func(ref model.Reference) bool { return !contains(desired, ref) })...)
	}

	dependencies, err := readMachineDependencies(ctx, NewReader(cluster), removed, desired)
	if err != nil {
		return nil, err
	}
	return append(dependencies, prunedPools(livePools, removed, desired)...), nil
}

// effectiveInventory returns the objects that the owner is able to prune in this sync.
func (o *inventoryOwner) effectiveInventory(livePools []*model.Object) []model.Reference {
	switch {
	case o.isNotUpgraded: // Helm deletes objects only when it upgrades a release.
		return nil
	case len(o.inventory) == 0: // An older helm-controller keeps no inventory, but labels what it installs.
		return lists.Map(lists.Filter(livePools, o.hasInstalled), (*model.Object).Reference)
	}
	return o.inventory
}

// readMachineDependencies reads those of the removed objects that machines depend on, such as a
// Namespace, or a machine template that a desired pool still refers to.
func readMachineDependencies(ctx context.Context, read Reader, removed []model.Reference, desired *model.Snapshot) ([]*model.Object, error) {
	stillReferenced := kinds.NewRequired(kinds.ObjectsWithParts(desired))

	var found []*model.Object
	for _, ref := range removed {
		// Outside the Cluster API and HyperShift groups, the Job may not read referenced objects.
		isUsedTemplate := stillReferenced.Has(ref) && kinds.IsMachineAPIGroup(ref.Group)
		if !isUsedTemplate && !mayDeleteMachines(ref.GroupKind) {
			continue
		}
		object, err := read(ctx, ref)
		if err != nil {
			return nil, err
		}
		if object != nil {
			found = append(found, object)
		}
	}
	return found, nil
}

// prunedPools returns the pools that are removed, directly or with their Namespace.
func prunedPools(livePools []*model.Object, removed []model.Reference, desired *model.Snapshot) []*model.Object {
	isRemoved := map[model.Reference]bool{}
	removedNamespaces := map[string]bool{}
	for _, ref := range removed {
		isRemoved[ref] = true
		if manifest.IsNamespace(ref.GroupKind) {
			removedNamespaces[ref.Name] = true
		}
	}
	return lists.Filter(livePools, func(pool *model.Object) bool {
		return !contains(desired, pool.Reference()) && (isRemoved[pool.Reference()] || removedNamespaces[pool.Namespace])
	})
}

// mayDeleteMachines reports whether deleting an object of a kind other than a pool may delete machines.
func mayDeleteMachines(gk model.GroupKind) bool {
	roles := []kinds.Role{kinds.InfrastructureCluster, kinds.InfrastructurePool, kinds.Product}
	return manifest.IsNamespace(gk) || kinds.IsHost(gk) || slices.Contains(roles, kinds.RoleOf(gk))
}
