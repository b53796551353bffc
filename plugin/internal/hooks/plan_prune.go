package hooks

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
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
func (p *Plan) prunableObjects(ctx context.Context, cluster *source.Cluster, desired *model.Snapshot, settings inventory.Settings) (live.Pruned, error) {
	livePools, err := live.Prunable(ctx, cluster) // These include Clusters and ClusterClasses.
	if err != nil {
		return live.Pruned{}, err
	}

	rendered := inventory.IndexRendered(append([]*render.Unit{render.Plain(p.unusedSecrets)}, p.units...))
	var removed []model.Reference
	for _, owner := range p.owners {
		owner.inventory = owner.effectiveInventory(livePools)
		removed = append(removed, p.removedFrom(owner, rendered)...)
	}
	for _, pool := range inventory.CascadeDeleted(removed, livePools) {
		if desired.Find(pool.Reference()) == nil && !isCreatedByClusterAPI(pool) {
			removed = append(removed, pool.Reference())
		}
	}
	for _, owner := range p.owners {
		unlisted := p.findUnlistedPools(owner, livePools, desired, removed)
		owner.inventory = append(owner.inventory, unlisted.ofRemovedClusters...)
		removed = append(removed, unlisted.ofRemovedClusters...)
		p.Notes = append(p.Notes, lists.Map(unlisted.leftRunning, owner.leftRunningNote)...)
	}

	pruned, err := live.ReadPruned(ctx, cluster, removed, desired, settings)
	if len(pruned.Refused) > 0 {
		return live.Pruned{}, fmt.Errorf("%s; run preflight init again and apply the RBAC that it generates", pruned.Refused[0].Message)
	}
	return pruned, err
}

// removedFrom returns the entries of an inventory that the new revision lacks. It includes a Namespace or CRD
// that moves to another unit, because the old one may prune it first.
func (p *Plan) removedFrom(owner *inventoryOwner, rendered inventory.Rendered) []model.Reference {
	isOwner := func(u *render.Unit) bool { return u.ID == unitID(owner.Object) }
	outputIsUnknown := p.hasUnknownOutput(owner)
	return lists.Filter(owner.inventory, func(ref model.Reference) bool {
		switch {
		case len(rendered[ref]) > 0:
			return inventory.IsContainer(ref.GroupKind) && !outputIsUnknown && !slices.ContainsFunc(rendered[ref], isOwner)
		case outputIsUnknown:
			// The failure to render is reported, and a chart's CRDs or ConfigMaps only look removed. But
			// machines in the inventory count, even if --unrelated excuses that failure.
			return kinds.RoleOf(ref.GroupKind) != kinds.Unrelated || kinds.IsHost(ref.GroupKind) || manifest.IsNamespace(ref.GroupKind)
		}
		return true
	})
}

// hasUnknownOutput reports whether an owner, or the parent that may still define it, was not fully rendered.
func (p *Plan) hasUnknownOutput(owner *inventoryOwner) bool {
	for _, u := range p.units {
		if u.ID == unitID(owner.Object) {
			return inventory.MayHideObjects(u)
		}
	}
	return owner.parent != nil && p.hasUnknownOutput(owner.parent)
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
