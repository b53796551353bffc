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

// Inventory is what the units of an input (Kustomizations, HelmReleases, Applications) have delivered
// to a cluster.
type Inventory struct {
	// Units are the input's units and their former children, as the cluster shows them, parents first.
	// Each has only the objects that matter to machines.
	Units []*render.Unit
	// KnownOnlyByName are the objects that a unit's status lists and the cluster's state lacks.
	KnownOnlyByName map[model.Reference]bool
	// PoolsOfOtherUnits are the pools whose units are outside the input.
	PoolsOfOtherUnits []*model.Object

	observed map[*render.Unit]bool
}

// Has reports whether a unit is among Units.
func (inv *Inventory) Has(u *render.Unit) bool { return inv.observed[u] }

// Find attributes the objects of a cluster to the units of an input. If complete is true, an object
// that the snapshot lacks does not exist.
func Find(input []*render.Unit, cluster *model.Snapshot, complete bool) (*Inventory, error) {
	if !slices.ContainsFunc(input, func(u *render.Unit) bool { return u.Definition != nil }) {
		return new(Inventory), nil
	}
	owners, err := findOwners(input, cluster)
	if err != nil {
		return nil, err
	}
	f := &finder{
		Inventory: &Inventory{KnownOnlyByName: map[model.Reference]bool{}, observed: map[*render.Unit]bool{}},
		owners:    owners, cluster: cluster,
		renderedBy: map[model.Reference][]*render.Unit{}, units: map[*owner]*render.Unit{},
	}

	referrers := kinds.ObjectsWithParts(cluster)
	for _, u := range input {
		for _, o := range u.Objects {
			f.renderedBy[o.Reference()] = append(f.renderedBy[o.Reference()], u)
			referrers = append(referrers, o.Object)
		}
	}
	f.required = kinds.NewRequired(referrers)

	for _, o := range cluster.All() {
		f.attributeToUnits(o)
	}
	// In a partial dump, an object may exist although only a unit's status lists it.
	for _, ref := range lists.Distinct(owners.listed) {
		_, stored := cluster.Get(ref.GroupKind, ref.Namespace, ref.Name)
		if complete || stored || len(f.renderedBy[ref]) > 0 {
			continue
		}
		if deletionMayDeleteMachines(ref) || f.required.Has(ref) {
			f.attributeToUnits(f.newNameOnlyObject(ref))
		}
	}
	return f.Inventory, nil
}

func deletionMayDeleteMachines(ref model.Reference) bool {
	switch gk := ref.GroupKind; {
	case kinds.OwnsMachines(gk), kinds.IsHost(gk), manifest.IsNamespace(gk):
		return true
	case gk == manifest.CRD:
		return kinds.DescribesMachines(model.GroupKind{Group: kinds.ParseKind(ref.Name).Group})
	}
	return slices.Contains([]kinds.Role{kinds.InfrastructureCluster, kinds.InfrastructurePool, kinds.Product}, kinds.RoleOf(ref.GroupKind))
}

func (f *finder) deletionMatters(o *model.Object) bool {
	if Generated(o) || o.Find("metadata", "deletionTimestamp").Exists() {
		return false
	}
	if f.required.Has(o.Reference()) {
		return true
	}
	return deletionMayDeleteMachines(o.Reference()) || kinds.IsTemplate(o.GroupKind()) || kinds.IsNodeConfig(o)
}

// finder builds an Inventory. An owner is a Flux or Argo CD object that, by the cluster's labels,
// annotations or status lists, delivered an object. Its inputUnits are the units of the same name in
// the user's input.
type finder struct {
	*Inventory
	owners  *ownerIndex
	cluster *model.Snapshot
	// renderedBy has the units of the input by the objects that they render.
	renderedBy map[model.Reference][]*render.Unit
	// required is what the pools and Clusters of the input and the cluster refer to.
	required *kinds.Required
	// units has nil for an owner outside the input.
	units map[*owner]*render.Unit
}

func (f *finder) attributeToUnits(o *model.Object) {
	if !f.deletionMatters(o) {
		return
	}
	hasUnit := f.addToOwners(o) != nil
	if !hasUnit && kinds.OwnsMachines(o.GroupKind()) && len(f.renderedBy[o.Reference()]) == 0 {
		f.PoolsOfOtherUnits = append(f.PoolsOfOtherUnits, o)
	}
}

// addToOwners adds an object to the units that own it, and returns the first of them.
func (f *finder) addToOwners(object *model.Object) *render.Unit {
	var first *render.Unit
	for _, o := range f.owners.ownersOf(object) {
		if !f.stillRenders(o, object.Reference()) && slices.ContainsFunc(o.inputUnits, mayHideObjects) {
			continue // the unit is reported as not rendered, which says more than a possible deletion
		}
		u := f.unitOf(o)
		if u == nil {
			continue
		}
		u.Objects = append(u.Objects, &render.Object{Object: object})
		u.Content |= manifest.ContentOf(object.GroupKind())
		if len(f.renderedBy[object.Reference()]) == 0 {
			object.Origin.Unit = u.Key() // an approval of the unit covers the deletion
		}
		first = cmp.Or(first, u)
	}
	return first
}

func (f *finder) stillRenders(o *owner, ref model.Reference) bool {
	return slices.ContainsFunc(f.renderedBy[ref], func(u *render.Unit) bool { return slices.Contains(o.inputUnits, u) })
}

// mayHideObjects reports whether a unit may deliver pools that its output lacks.
func mayHideObjects(u *render.Unit) bool {
	if u.Excluded && len(u.Gaps) > 0 && len(u.Objects) == 0 {
		return true
	}
	return target.MayHidePools(u)
}

// unitOf builds the unit that stands for an owner in the base. It returns nil unless the input has the
// owner, or has a unit that delivered the owner and no longer does.
func (f *finder) unitOf(o *owner) *render.Unit {
	if u, known := f.units[o]; known {
		return u
	}
	f.units[o] = nil // ends the recursion if units deliver each other
	if len(o.inputUnits) == 0 && len(f.renderedBy[o.Reference]) > 0 {
		return nil // the input defines it, but the user did not select it
	}

	unit := &render.Unit{ID: render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}, ManagementClusterPath: ".", Selected: true}
	unit.ChangeDigest = "stored " + unit.Key()
	definition := o.stored
	switch {
	case len(o.inputUnits) > 0:
		peer := f.matchingInputUnit(o)
		unit.ManagementClusterPath, unit.Destination = peer.ManagementClusterPath, peer.Destination
		definition = cmp.Or(definition, peer.Definition.Object)
	case definition == nil:
		definition = f.newNameOnlyObject(o.Reference)
	}
	unit.Definition = &render.Object{Object: definition}
	if history := definition.Find("status", "history").Items(); len(history) > 0 {
		unit.Chart, unit.ChartVersion = history[0].Find("chartName").Text(), history[0].Find("chartVersion").Text()
	}

	// The definition was itself delivered by a unit, which becomes the parent.
	if o.stored != nil || len(o.inputUnits) == 0 {
		unit.Parent = f.addToOwners(definition)
	}
	if unit.Parent == nil && len(o.inputUnits) == 0 {
		return nil
	}
	f.units[o] = unit
	f.observed[unit] = true
	f.Units = append(f.Units, unit)
	return unit
}

// matchingInputUnit chooses among the input's units of one name, which are for different management
// clusters: the one with the stored path, or else the one with the most objects in the cluster.
func (f *finder) matchingInputUnit(o *owner) *render.Unit {
	if len(o.inputUnits) == 1 {
		return o.inputUnits[0]
	}
	for _, u := range o.inputUnits {
		if o.stored != nil && sourcePath(u.Definition.Object) != "" && sourcePath(u.Definition.Object) == sourcePath(o.stored) {
			return u
		}
	}
	return slices.MaxFunc(o.inputUnits, func(a, b *render.Unit) int { return f.countStoredObjects(a) - f.countStoredObjects(b) })
}

func sourcePath(definition *model.Object) string {
	spec := definition.Find("spec")
	return cmp.Or(spec.Find("path").Text(), spec.Find("source", "path").Text())
}

func (f *finder) countStoredObjects(u *render.Unit) int {
	n := 0
	for _, o := range u.Objects {
		if _, stored := f.cluster.Get(o.GroupKind(), o.Namespace, o.Name); stored {
			n++
		}
	}
	return n
}

func (f *finder) newNameOnlyObject(ref model.Reference) *model.Object {
	f.KnownOnlyByName[ref] = true
	return objectWithOnlyName(ref)
}

func objectWithOnlyName(ref model.Reference) *model.Object {
	root := &yaml.Node{Kind: yaml.MappingNode}
	manifest.SetAt(root, []string{"apiVersion"}, manifest.StringNode(path.Join(ref.Group, "v1")))
	manifest.SetAt(root, []string{"kind"}, manifest.StringNode(ref.Kind))
	manifest.SetAt(root, []string{"metadata", "name"}, manifest.StringNode(ref.Name))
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

// NamesUnitOf reports whether the labels or annotations of an object may name a unit of the given kind.
func NamesUnitOf(o *model.Object, gk model.GroupKind) bool {
	if gk.Group == manifest.Application.Group {
		return trackingApplication(o) != "" || hasLabel(o, trackingLabels)
	}
	_, labeled := fluxOwner(o, gk)
	return labeled
}
