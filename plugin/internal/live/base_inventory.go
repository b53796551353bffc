package live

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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// State is the state of a cluster that an input is compared with.
type State struct {
	*model.Snapshot
	// Missing are the refused reads that may hide a deletion.
	Missing []model.Problem
}

// Units lists the units of an input, given what is read of the cluster so far, which may be nil.
type Units func(cluster *model.Snapshot) []*render.Unit

// State is Base with what the Flux and Argo CD units of the input have delivered and no
// longer do, and with the definitions that show that.
func (conn *Connection) State(ctx context.Context, desired *model.Snapshot, units Units, machineKinds []kinds.Link) (State, error) {
	var delivered deliveries
	var err error
	if listings := inventoryListings(desired, units(nil)); len(listings) > 0 {
		if delivered, err = conn.readDeliveries(ctx, listings, desired, units); err != nil {
			return State{}, err
		}
	}
	live, err := conn.Base(ctx, desired.With(delivered.leaving...), machineKinds)
	if err != nil {
		return State{}, err
	}
	// Base reads the API version of the input, so its copies are kept.
	unread := lists.Filter(slices.Concat(delivered.definitions, delivered.leaving), func(object *model.Object) bool {
		_, found := live.Get(object.GroupKind(), object.Namespace, object.Name)
		return !found
	})
	return State{live.With(unread...), delivered.missing}, nil
}

// deliveries is what a cluster says about its units.
type deliveries struct {
	// leaving are the objects that the input no longer delivers, and the pools that may go with them.
	definitions, leaving []*model.Object
	missing              []model.Problem
}

func (conn *Connection) readDeliveries(ctx context.Context, listings []source.Listing, desired *model.Snapshot, units Units) (deliveries, error) {
	c, err := conn.Open()
	if err != nil {
		return deliveries{}, err
	}
	reading, err := c.List(ctx, listings)
	if err != nil {
		return deliveries{}, err
	}
	listed := reading.Snapshot()
	found, err := inventory.Find(units(listed), listed, false)
	if err != nil {
		return deliveries{}, err
	}
	// The listing has only the metadata of pools, and of other kinds only their names.
	leaving := lists.Filter(found.Undelivered(desired), func(o *model.Object) bool { return !slices.Contains(inventory.Kinds, o.GroupKind()) })
	leaving = append(leaving, takenAlong(leaving, found.Foreign)...)
	reading, err = c.FollowAll(ctx, lists.Map(leaving, (*model.Object).Reference), "")
	if err != nil {
		return deliveries{}, err
	}
	whole := reading.Snapshot()
	out := deliveries{definitions: listed.Every(inventory.Kinds...), leaving: whole.All(), missing: slices.Clone(whole.Problems())}
	for _, p := range listed.Problems() {
		if mayHideDeletion(p.Kind, found.Foreign) {
			out.missing = append(out.missing, p)
		} else if slices.Contains(inventory.Kinds, p.Kind) {
			fmt.Fprintf(conn.log, "Pruning is judged by the labels of pools alone, because %s.\n", p.Message)
		}
	}
	for i := range out.missing {
		out.missing[i].Evidence = "live-read"
		out.missing[i].Message += ", so a deletion may go unnoticed"
	}
	return out, nil
}

// inventoryListings asks for the units of the tools that the input uses, and for the metadata of
// all pools: the input may have none left in their namespace.
func inventoryListings(desired *model.Snapshot, units []*render.Unit) []source.Listing {
	var groups []string
	namespaces := lists.Map(desired.All(), func(o *model.Object) string { return o.Namespace })
	for _, u := range units {
		if !inventory.IsOwner(u) {
			continue
		}
		groups = append(groups, u.Definition.Group())
		if u.Kind == manifest.Kustomization.Kind { // the input may have lost its last HelmRelease
			groups = append(groups, manifest.HelmRelease.Group)
		}
	}
	if len(groups) == 0 {
		return nil
	}
	namespaces = lists.Filter(lists.Set(namespaces), func(name string) bool { return name != "" })
	var out []source.Listing
	listed := map[string]bool{}
	for _, r := range source.CheckResources() {
		isUnit := slices.Contains(groups, r.Group)
		isPool := r.Name == "*" || kinds.HasVerdict(r.GroupKind()) || r.Kind == "MachineSet"
		if !isUnit && !isPool {
			continue
		}
		if !r.List || listed[r.String()] {
			continue
		}
		listed[r.String()] = true
		r.Metadata, r.Primary, r.Optional = isPool, false, true
		out = append(out, source.Listing{Resource: r, Otherwise: namespaces})
	}
	return out
}

// takenAlong lists the pools of other units that go with a Namespace or a CRD.
func takenAlong(undelivered, foreign []*model.Object) []*model.Object {
	var out []*model.Object
	for _, o := range undelivered {
		for _, pool := range foreign {
			inNamespace := manifest.IsNamespace(o.GroupKind()) && o.Name == pool.Namespace
			ofGroup := o.GroupKind() == manifest.CRD && kinds.ParseKind(o.Name).Group == pool.Group()
			if inNamespace || ofGroup {
				out = append(out, pool)
			}
		}
	}
	return out
}

// mayHideDeletion reports whether a refused listing may hide the deletion of a pool. The marks
// on a pool name its unit, so the definitions are needed only if the input lacks that unit.
func mayHideDeletion(refused model.GroupKind, foreign []*model.Object) bool {
	if !slices.Contains(inventory.Kinds, refused) {
		return kinds.HasVerdict(refused)
	}
	return slices.ContainsFunc(foreign, func(pool *model.Object) bool { return inventory.NamesUnitOf(pool, refused) })
}
