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
	// AbsentAPIs has a note for Cluster API and for HyperShift, if the input uses it and the cluster lacks it.
	AbsentAPIs []model.NotEvaluated
}

// Units lists the units (Flux Kustomizations, HelmReleases and Argo CD Applications) of an input, given
// the cluster objects read so far, which may be nil.
type Units func(cluster *model.Snapshot) []*render.Unit

// State reads the live counterparts of the desired objects, as Base does. It adds the live Flux and
// Argo CD objects of the input, and the objects that they would prune because the input lacks them.
func (conn *Connection) State(ctx context.Context, desired *model.Snapshot, units Units, machineKinds []kinds.Link) (State, error) {
	var pruning pruneInventory
	var err error
	if listings := inventoryListings(desired, units(nil)); len(listings) > 0 {
		if pruning, err = conn.readPruneInventory(ctx, listings, desired, units); err != nil {
			return State{}, err
		}
	}
	live, err := conn.Base(ctx, desired.With(pruning.pruned...), machineKinds)
	if err != nil {
		return State{}, err
	}
	// Prefer the objects from Base, which has read them in the input's API version.
	unread := lists.Filter(slices.Concat(pruning.liveUnits, pruning.pruned), func(object *model.Object) bool {
		_, found := live.Get(object.GroupKind(), object.Namespace, object.Name)
		return !found
	})
	return State{Snapshot: live.With(unread...), Missing: pruning.missing, AbsentAPIs: live.AbsentAPIs}, nil
}

// pruneInventory is what the cluster shows about pruning by the input's units.
type pruneInventory struct {
	// liveUnits are the Flux and Argo CD objects in the cluster. pruned are the objects that the
	// input's units no longer apply, and the pools that would be deleted with those.
	liveUnits, pruned []*model.Object
	missing           []model.Problem
}

// readPruneInventory finds the objects that the input's units once applied and no longer render.
func (conn *Connection) readPruneInventory(ctx context.Context, listings []source.Listing, desired *model.Snapshot, unitsOf Units) (pruneInventory, error) {
	c, err := conn.Open()
	if err != nil {
		return pruneInventory{}, err
	}
	reading, err := c.List(ctx, listings)
	if err != nil {
		return pruneInventory{}, err
	}
	listed := reading.Snapshot()
	found, err := inventory.Find(unitsOf(listed), listed, false)
	if err != nil {
		return pruneInventory{}, err
	}
	// The listing has only metadata or names, so read the pruned objects in full.
	pruned := lists.Filter(found.Undelivered(desired), func(o *model.Object) bool { return !slices.Contains(inventory.Kinds, o.GroupKind()) })
	pruned = append(pruned, cascadeDeleted(pruned, found.PoolsOfOtherUnits)...)
	reading, err = c.FollowAll(ctx, lists.Map(pruned, (*model.Object).Reference), "")
	if err != nil {
		return pruneInventory{}, err
	}

	full := reading.Snapshot()
	out := pruneInventory{liveUnits: listed.Every(inventory.Kinds...), pruned: full.All(), missing: slices.Clone(full.Problems())}
	// A forbidden list counts as missing input only if it may hide a deletion.
	for _, p := range listed.Problems() {
		if mayHideDeletion(p.Kind, found.PoolsOfOtherUnits) {
			out.missing = append(out.missing, p)
		} else if slices.Contains(inventory.Kinds, p.Kind) {
			fmt.Fprintf(conn.log, "Only the labels of the pools are used to tell which pools would be pruned, because %s.\n", p.Message)
		}
	}
	for i := range out.missing {
		out.missing[i].Evidence = "live-read"
		out.missing[i].Message += ", so a deletion may go unnoticed"
	}
	return out, nil
}

// inventoryListings requests the Flux or Argo CD objects, and the metadata of the pools in all
// namespaces, since a pruned pool may be in one that the input no longer has.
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
	namespaces = lists.Filter(lists.SortedUnique(namespaces), func(name string) bool { return name != "" })
	var out []source.Listing
	listed := map[string]bool{}
	for _, r := range source.CheckResources() {
		isUnit := slices.Contains(groups, r.Group)
		isPool := r.Name == "*" || kinds.HasVerdict(r.GroupKind()) || r.Kind == "MachineSet" // "*" is any control plane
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

// cascadeDeleted lists the pools that are deleted with a pruned Namespace or CRD. foreign are the pools
// that belong to units outside the input.
func cascadeDeleted(pruned, foreign []*model.Object) []*model.Object {
	var out []*model.Object
	for _, o := range pruned {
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

// mayHideDeletion reports whether the forbidden list of a kind may hide the deletion of a pool. A kind
// of pool always may. A kind of unit may only if the labels of a foreign pool name such a unit.
func mayHideDeletion(refused model.GroupKind, foreign []*model.Object) bool {
	if !slices.Contains(inventory.Kinds, refused) {
		return kinds.HasVerdict(refused)
	}
	return slices.ContainsFunc(foreign, func(pool *model.Object) bool { return inventory.NamesUnitOf(pool, refused) })
}
