package hooks

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Plan is what a controller is about to apply, and what it applied before.
type Plan struct {
	// Warnings name what can reach machines without being gated.
	Warnings []string
	// Idle counts the HelmReleases that are left out because they will not be upgraded.
	Idle int

	units  []*render.Unit
	owners []*owner
	// secrets are the live Secrets that hold variables or values.
	secrets []*model.Object
	// withheld are the Secrets of an Application that no machine reads.
	withheld []*model.Object
	// unchanged are the units whose inputs equal the live ones.
	unchanged map[render.ID]bool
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
	for _, secret := range p.withheld {
		out = append(out, &render.Object{Object: secret})
	}
	return out
}

// LiveBase reads the live objects that the rules compare the given ones with.
type LiveBase func(context.Context, *model.Snapshot) (*model.Snapshot, error)

// Compare compares the plan with the cluster.
func (p *Plan) Compare(ctx context.Context, cluster *source.Cluster, liveBase LiveBase) (*pipeline.Change, error) {
	desired := p.Desired()
	undelivered, err := p.undelivered(ctx, cluster, desired)
	if err != nil {
		return nil, err
	}
	live, err := liveBase(ctx, desired.With(undelivered...))
	if err != nil {
		return nil, err
	}
	secrets, err := p.prunedSecrets(ctx, NewReader(cluster), desired)
	if err != nil {
		return nil, err
	}
	live = live.With(lists.Filter(secrets, func(o *model.Object) bool { return !contains(live, o.Reference()) })...)

	objects := map[model.Reference]*model.Object{}
	for _, o := range slices.Concat(undelivered, live.All()) {
		objects[o.Reference()] = o
	}
	base := p.baseUnits(objects, desired)
	base = append(base, unmanaged(undelivered, objects, base)...)
	return pipeline.Compare(&pipeline.Side{Extra: p.units}, &pipeline.Side{Plain: live, Extra: base},
		pipeline.Mode{Live: true, Unchanged: func(u *render.Unit) bool { return p.unchanged[u.ID] }})
}

// undelivered returns the Namespaces, pools, classes, infrastructure and templates in use that the sync may delete, and
// completes the inventories of HelmReleases.
func (p *Plan) undelivered(ctx context.Context, cluster *source.Cluster, desired *model.Snapshot) ([]*model.Object, error) {
	pools, err := live.Prunable(ctx, cluster)
	if err != nil {
		return nil, err
	}
	var found []*model.Object
	removed := map[model.Reference]bool{}
	required := kinds.NewRequired(kinds.Referrers(desired))
	for _, o := range p.owners {
		if o.idle {
			o.inventory = nil
		} else if len(o.inventory) == 0 {
			o.inventory = lists.Map(lists.Filter(pools, o.installed), (*model.Object).Reference)
		}
		for _, ref := range o.inventory {
			removed[ref] = !contains(desired, ref)
			matters := takesMachinesAlong(ref.GroupKind) || required.Has(ref) && kinds.InAPI(ref.Group) // the role covers no others
			if !removed[ref] || !matters {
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
	namespaces := map[string]bool{}
	for ref, gone := range removed {
		if gone && manifest.IsNamespace(ref.GroupKind) {
			namespaces[ref.Name] = true
		}
	}
	return append(found, lists.Filter(pools, func(o *model.Object) bool {
		return !contains(desired, o.Reference()) && (removed[o.Reference()] || namespaces[o.Namespace])
	})...), nil
}

// takesMachinesAlong reports whether deleting an object that is no pool may delete machines.
func takesMachinesAlong(gk model.GroupKind) bool {
	roles := []kinds.Role{kinds.InfrastructureCluster, kinds.InfrastructurePool, kinds.Product}
	return manifest.IsNamespace(gk) || kinds.IsHost(gk) || slices.Contains(roles, kinds.RoleOf(gk))
}

// baseUnits turns the inventories into the units of the base side.
func (p *Plan) baseUnits(objects map[model.Reference]*model.Object, desired *model.Snapshot) []*render.Unit {
	units := map[*owner]*render.Unit{}
	return lists.Map(p.owners, func(o *owner) *render.Unit {
		u := &render.Unit{ID: unitID(o.Object), Definition: &render.Object{Object: o.Object}, Parent: units[o.parent], Home: ".", Selected: true}
		u.Digest = "live " + u.Key()
		if i := slices.IndexFunc(p.units, func(head *render.Unit) bool { return head.ID == u.ID }); i >= 0 && p.unchanged[u.ID] {
			u.Digest = p.units[i].Digest
		}
		if history := o.Get("status", "history").Items(); len(history) > 0 {
			u.Chart = history[0].Get("chartName").Text()
		}
		for _, ref := range o.inventory {
			if object := objects[ref]; object != nil && !o.lost(object) {
				u.Objects = append(u.Objects, &render.Object{Object: object})
				if !contains(desired, ref) {
					object.Origin.Unit = u.Key() // an approval of the unit covers the deletion
				}
			}
		}
		units[o] = u
		return u
	})
}

// unmanaged makes a unit of the pools that no inventory lists, which go with their Namespace.
func unmanaged(undelivered []*model.Object, live map[model.Reference]*model.Object, managed []*render.Unit) []*render.Unit {
	listed := (&pipeline.Side{Extra: managed}).Snapshot()
	pools := lists.Pick(undelivered, func(o *model.Object) (*model.Object, bool) {
		_, generated := o.Label(topologyOwned)
		return live[o.Reference()], !generated && o.Kind != "MachineSet" && !contains(listed, o.Reference())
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
