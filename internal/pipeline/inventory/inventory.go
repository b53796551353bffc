// Package inventory finds out which unit delivered each object of a cluster or a dump, so that
// what a unit no longer delivers is pruned as it is between two revisions.
package inventory

import (
	"cmp"
	"path"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Inventory is what the units of an input have delivered to a cluster.
type Inventory struct {
	// Units are those of the input, and those that they delivered and no longer do, as the cluster
	// shows them. Each holds what matters to machines. Parents come first.
	Units []*render.Unit
	// Unseen are the objects that an inventory lists and the cluster's state lacks. Units hold
	// them with nothing but their names.
	Unseen map[model.Reference]bool
	// Foreign are the pools whose units are outside the input.
	Foreign []*model.Object

	observed map[*render.Unit]bool
}

// Has reports whether a unit is among Units.
func (inv *Inventory) Has(u *render.Unit) bool { return inv.observed[u] }

// Find attributes the objects of a cluster to the units of an input. Complete is true if an
// object that the cluster's state lacks does not exist.
func Find(input []*render.Unit, cluster *model.Snapshot, complete bool) (*Inventory, error) {
	if !slices.ContainsFunc(input, func(u *render.Unit) bool { return u.Definition != nil }) {
		return new(Inventory), nil
	}
	all, err := findOwners(input, cluster)
	if err != nil {
		return nil, err
	}
	f := &finder{
		Inventory: &Inventory{Unseen: map[model.Reference]bool{}, observed: map[*render.Unit]bool{}},
		owners:    all, cluster: cluster,
		delivering: map[model.Reference][]*render.Unit{}, units: map[*owner]*render.Unit{},
	}
	referrers := kinds.Referrers(cluster)
	for _, u := range input {
		for _, o := range u.Objects {
			f.delivering[o.Reference()] = append(f.delivering[o.Reference()], u)
			referrers = append(referrers, o.Object)
		}
	}
	f.required = kinds.NewRequired(referrers)
	for _, o := range cluster.All() {
		f.attribute(o)
	}
	for _, ref := range lists.Distinct(all.listed) {
		_, stored := cluster.Get(ref.GroupKind, ref.Namespace, ref.Name)
		if complete || stored || len(f.delivering[ref]) > 0 {
			continue
		}
		if takesMachinesAlong(ref) || f.required.Has(ref) {
			f.attribute(f.unseen(ref))
		}
	}
	return f.Inventory, nil
}

// takesMachinesAlong reports whether deleting an object may delete machines.
func takesMachinesAlong(ref model.Reference) bool {
	switch gk := ref.GroupKind; {
	case kinds.OwnsMachines(gk), kinds.IsHost(gk), manifest.IsNamespace(gk):
		return true
	case gk == manifest.CRD:
		return kinds.Describes(model.GroupKind{Group: kinds.ParseKind(ref.Name).Group})
	}
	return slices.Contains([]kinds.Role{kinds.InfrastructureCluster, kinds.InfrastructurePool, kinds.Product}, kinds.RoleOf(ref.GroupKind))
}

// matters reports whether the deletion of an object has to be judged.
func (f *finder) matters(o *model.Object) bool {
	if Generated(o) || o.Find("metadata", "deletionTimestamp").Exists() {
		return false
	}
	if f.required.Has(o.Reference()) {
		return true
	}
	return takesMachinesAlong(o.Reference()) || kinds.IsTemplate(o.GroupKind()) || kinds.IsNodeConfig(o)
}

type finder struct {
	*Inventory
	owners  *owners
	cluster *model.Snapshot
	// delivering has the units of the input by the objects that they render.
	delivering map[model.Reference][]*render.Unit
	// required is what the pools and Clusters of the input and the cluster refer to.
	required *kinds.Required
	// units has nil for an owner outside the input.
	units map[*owner]*render.Unit
}

func (f *finder) attribute(o *model.Object) {
	if !f.matters(o) {
		return
	}
	held := f.deliver(o) != nil
	if !held && kinds.OwnsMachines(o.GroupKind()) && len(f.delivering[o.Reference()]) == 0 {
		f.Foreign = append(f.Foreign, o)
	}
}

// deliver adds an object to the units that own it, and returns the first.
func (f *finder) deliver(object *model.Object) *render.Unit {
	var first *render.Unit
	for _, o := range f.owners.of(object) {
		if !f.rendersStill(o, object.Reference()) && slices.ContainsFunc(o.rendered, mayHideObjects) {
			continue // the unit is reported as not rendered, which says more than a possible deletion
		}
		u := f.unit(o)
		if u == nil {
			continue
		}
		u.Objects = append(u.Objects, &render.Object{Object: object})
		u.Content |= manifest.ContentOf(object.GroupKind())
		if len(f.delivering[object.Reference()]) == 0 {
			object.Origin.Unit = u.Key() // an approval of the unit covers the deletion
		}
		first = cmp.Or(first, u)
	}
	return first
}

func (f *finder) rendersStill(o *owner, ref model.Reference) bool {
	return slices.ContainsFunc(f.delivering[ref], func(u *render.Unit) bool { return slices.Contains(o.rendered, u) })
}

// mayHideObjects reports whether a unit may deliver pools that its output lacks.
func mayHideObjects(u *render.Unit) bool {
	if u.Excluded && len(u.Gaps) > 0 && len(u.Objects) == 0 {
		return true
	}
	return target.MayHidePools(u)
}

// unit is an owner as the cluster shows it. It is nil unless the input has the owner, or a unit
// that delivered it and no longer does.
func (f *finder) unit(o *owner) *render.Unit {
	if u, known := f.units[o]; known {
		return u
	}
	f.units[o] = nil // units may deliver each other
	if len(o.rendered) == 0 && len(f.delivering[o.Reference]) > 0 {
		return nil // the input defines it, but the user did not select it
	}
	u := &render.Unit{ID: render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}, Home: ".", Selected: true}
	u.Digest = "stored " + u.Key()
	definition := o.stored
	switch {
	case len(o.rendered) > 0:
		peer := f.peer(o)
		u.Home, u.Destination = peer.Home, peer.Destination
		definition = cmp.Or(definition, peer.Definition.Object)
	case definition == nil:
		definition = f.unseen(o.Reference)
	}
	u.Definition = &render.Object{Object: definition}
	if history := definition.Find("status", "history").Items(); len(history) > 0 {
		u.Chart, u.ChartVersion = history[0].Find("chartName").Text(), history[0].Find("chartVersion").Text()
	}
	if o.stored != nil || len(o.rendered) == 0 {
		u.Parent = f.deliver(definition)
	}
	if u.Parent == nil && len(o.rendered) == 0 {
		return nil
	}
	f.units[o], f.observed[u] = u, true
	f.Units = append(f.Units, u)
	return u
}

// peer chooses among the units of one name, which are for different management clusters: the one
// with the stored path, or else the one that delivers the most objects of the inventory.
func (f *finder) peer(o *owner) *render.Unit {
	if len(o.rendered) == 1 {
		return o.rendered[0]
	}
	for _, u := range o.rendered {
		if o.stored != nil && sourcePath(u.Definition.Object) != "" && sourcePath(u.Definition.Object) == sourcePath(o.stored) {
			return u
		}
	}
	return slices.MaxFunc(o.rendered, func(a, b *render.Unit) int { return f.storedObjects(a) - f.storedObjects(b) })
}

func sourcePath(definition *model.Object) string {
	spec := definition.Find("spec")
	return cmp.Or(spec.Find("path").Text(), spec.Find("source", "path").Text())
}

func (f *finder) storedObjects(u *render.Unit) int {
	n := 0
	for _, o := range u.Objects {
		if _, stored := f.cluster.Get(o.GroupKind(), o.Namespace, o.Name); stored {
			n++
		}
	}
	return n
}

// unseen makes an object of a name in an inventory.
func (f *finder) unseen(ref model.Reference) *model.Object {
	f.Unseen[ref] = true
	return onlyName(ref)
}

func onlyName(ref model.Reference) *model.Object {
	root := &yaml.Node{Kind: yaml.MappingNode}
	manifest.Set(root, []string{"apiVersion"}, manifest.String(path.Join(ref.Group, "v1")))
	manifest.Set(root, []string{"kind"}, manifest.String(ref.Kind))
	manifest.Set(root, []string{"metadata", "name"}, manifest.String(ref.Name))
	o := model.NewObject(root, model.Origin{})
	o.Namespace = ref.Namespace
	return o
}

// Undelivered lists the objects that the units have delivered, and that the input lacks.
func (inv *Inventory) Undelivered(desired *model.Snapshot) []*model.Object {
	var out []*model.Object
	for _, u := range inv.Units {
		for _, o := range u.Objects {
			if _, delivered := desired.Get(o.GroupKind(), o.Namespace, o.Name); !delivered {
				out = append(out, o.Object)
			}
		}
	}
	return lists.Distinct(out)
}

// NamesUnitOf reports whether the marks on an object may name a unit of a kind.
func NamesUnitOf(o *model.Object, gk model.GroupKind) bool {
	if gk.Group == manifest.Application.Group {
		return trackedBy(o) != "" || hasLabel(o, trackingLabels)
	}
	_, labeled := fluxOwner(o, gk)
	return labeled
}
