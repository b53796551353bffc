package hooks

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Plan is what Flux or Argo CD is about to apply, and what it applied before. To compare the two, each
// becomes a pipeline.Side, whose Extra holds units that are already rendered.
type Plan struct {
	// Warnings describe how a change can reach machines without being checked.
	Warnings []string
	// IdleReleases counts the HelmReleases that are left out because they will not be upgraded.
	IdleReleases int

	// units are the rendered Kustomizations, HelmReleases or Application.
	units []*render.Unit
	// owners are their live counterparts, with the inventories of what they applied.
	owners []*owner
	// secrets are the live Secrets that hold variables or values.
	secrets []*model.Object
	// unusedSecrets are the Secrets of an Application that no machine reads.
	unusedSecrets []*model.Object
	// unchangedUnits marks the units whose inputs equal the live ones.
	unchangedUnits map[render.ID]bool
}

// Desired returns the rendered objects.
func (p *Plan) Desired() *model.Snapshot { return (&pipeline.Side{Extra: p.units}).Snapshot() }

// Objects lists everything that the sync applies, except the hooks of Argo CD.
func (p *Plan) Objects() []*render.Object {
	var out []*render.Object
	for _, u := range p.units {
		for _, o := range u.Objects {
			if u.Kind != manifest.Application.Kind || argocd.SyncRoleOf(o.Object) == argocd.SyncApplies {
				out = append(out, o)
			}
		}
	}
	for _, secret := range p.unusedSecrets {
		out = append(out, &render.Object{Object: secret})
	}
	return out
}

// LiveBase reads the base: the live objects that the given objects are compared with.
type LiveBase func(context.Context, *model.Snapshot) (*model.Snapshot, error)

// Compare compares the plan with the cluster, including the objects that the sync may prune.
func (p *Plan) Compare(ctx context.Context, cluster *source.Cluster, liveBase LiveBase) (*pipeline.Change, error) {
	desired := p.Desired()
	prunable, err := p.prunableObjects(ctx, cluster, desired)
	if err != nil {
		return nil, err
	}
	live, err := liveBase(ctx, desired.With(prunable...))
	if err != nil {
		return nil, err
	}

	secrets, err := p.prunedSecrets(ctx, NewReader(cluster), desired)
	if err != nil {
		return nil, err
	}
	live = live.With(lists.Filter(secrets, func(o *model.Object) bool { return !contains(live, o.Reference()) })...)

	liveByRef := map[model.Reference]*model.Object{}
	for _, o := range slices.Concat(prunable, live.All()) {
		liveByRef[o.Reference()] = o
	}
	base := p.baseUnits(liveByRef, desired)
	base = append(base, unitOfUnmanagedPools(prunable, liveByRef, base)...)
	// The head (new) side is the plan, and the base side is the cluster.
	return pipeline.Compare(&pipeline.Side{Extra: p.units}, &pipeline.Side{Plain: live, Extra: base},
		pipeline.Mode{Live: true, IsAlreadyApplied: func(u *render.Unit) bool { return p.unchangedUnits[u.ID] }})
}

// prunableObjects returns the live objects that the sync may delete and that matter for machines:
// pools, classes, Namespaces, infrastructure and templates in use. It also fills in the missing
// inventories of HelmReleases.
func (p *Plan) prunableObjects(ctx context.Context, cluster *source.Cluster, desired *model.Snapshot) ([]*model.Object, error) {
	pools, err := live.Prunable(ctx, cluster)
	if err != nil {
		return nil, err
	}

	var found []*model.Object
	leavesInventory := map[model.Reference]bool{}
	referencedByDesired := kinds.NewRequired(kinds.ObjectsWithParts(desired))
	// A release that is not upgraded prunes nothing. For an empty inventory, use the pools that the
	// owner installed.
	for _, o := range p.owners {
		if o.isNotUpgraded {
			o.inventory = nil
		} else if len(o.inventory) == 0 {
			o.inventory = lists.Map(lists.Filter(pools, o.hasInstalled), (*model.Object).Reference)
		}
		for _, ref := range o.inventory {
			leavesInventory[ref] = !contains(desired, ref)
			// Outside the Cluster API and HyperShift groups, the Job may not read referenced objects.
			isUsedTemplate := func() bool { return referencedByDesired.Has(ref) && kinds.IsMachineAPIGroup(ref.Group) }
			affectsMachines := mayDeleteMachines(ref.GroupKind) || isUsedTemplate()
			if !leavesInventory[ref] || !affectsMachines {
				continue
			}
			object, err := NewReader(cluster)(ctx, ref)
			if err != nil {
				return nil, err
			}
			if object != nil {
				found = append(found, object)
			}
		}
	}

	// Add the pools that the sync prunes, directly or with their Namespace.
	removedNamespaces := map[string]bool{}
	for ref, gone := range leavesInventory {
		if gone && manifest.IsNamespace(ref.GroupKind) {
			removedNamespaces[ref.Name] = true
		}
	}
	return append(found, lists.Filter(pools, func(o *model.Object) bool {
		return !contains(desired, o.Reference()) && (leavesInventory[o.Reference()] || removedNamespaces[o.Namespace])
	})...), nil
}

// mayDeleteMachines reports whether deleting an object of a kind other than a pool may delete machines.
func mayDeleteMachines(gk model.GroupKind) bool {
	roles := []kinds.Role{kinds.InfrastructureCluster, kinds.InfrastructurePool, kinds.Product}
	return manifest.IsNamespace(gk) || kinds.IsHost(gk) || slices.Contains(roles, kinds.RoleOf(gk))
}

// baseUnits turns each live owner and its inventory into a unit for the base (old) side of the
// comparison.
func (p *Plan) baseUnits(liveByRef map[model.Reference]*model.Object, desired *model.Snapshot) []*render.Unit {
	units := map[*owner]*render.Unit{}
	return lists.Map(p.owners, func(o *owner) *render.Unit {
		u := &render.Unit{ID: unitID(o.Object), Definition: &render.Object{Object: o.Object}, Parent: units[o.parent], ManagementClusterPath: ".", Selected: true}
		// The comparison treats a unit as changed if its digests differ, so only an unchanged one gets
		// the same.
		u.ChangeDigest = "live " + u.Key()
		if i := slices.IndexFunc(p.units, func(head *render.Unit) bool { return head.ID == u.ID }); i >= 0 && p.unchangedUnits[u.ID] {
			u.ChangeDigest = p.units[i].ChangeDigest
		}
		if history := o.Get("status", "history").Items(); len(history) > 0 {
			u.Chart = history[0].Get("chartName").Text()
		}
		for _, ref := range o.inventory {
			if object := liveByRef[ref]; object != nil && !o.noLongerOwns(object) {
				u.Objects = append(u.Objects, &render.Object{Object: object})
				if !contains(desired, ref) {
					object.Origin.Unit = u.Key() // An approval of the unit then covers the deletion.
				}
			}
		}
		units[o] = u
		return u
	})
}

// unitOfUnmanagedPools wraps the prunable pools that no inventory lists in a unit. They are deleted
// with their Namespace.
func unitOfUnmanagedPools(prunable []*model.Object, liveByRef map[model.Reference]*model.Object, managed []*render.Unit) []*render.Unit {
	inInventories := (&pipeline.Side{Extra: managed}).Snapshot()
	pools := lists.FilterMap(prunable, func(o *model.Object) (*model.Object, bool) {
		_, generated := o.Label(wellknown.TopologyOwnedLabel)
		return liveByRef[o.Reference()], !generated && o.Kind != "MachineSet" && !contains(inInventories, o.Reference())
	})
	if len(pools) == 0 {
		return nil
	}
	return []*render.Unit{render.Plain(pools)}
}

func unitID(o *model.Object) render.ID {
	return render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}

func contains(s *model.Snapshot, ref model.Reference) bool {
	_, found := s.Get(ref.GroupKind, ref.Namespace, ref.Name)
	return found
}
