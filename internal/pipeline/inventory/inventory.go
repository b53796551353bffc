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

	// observed is Units as a set.
	observed map[*render.Unit]bool
}

// Has reports whether a unit is among Units.
func (inv *Inventory) Has(u *render.Unit) bool { return inv.observed[u] }

// Find works out what the units of the user's input have applied to a cluster. Suppose that the input has
// the Kustomization pools, and that the cluster has a MachineDeployment whose labels name it. The result
// then has a unit pools with that object. If the input's unit no longer renders it, it may be pruned.
//
// If complete is true, an object that the snapshot lacks does not exist.
func Find(input []*render.Unit, cluster *model.Snapshot, complete bool) (*Inventory, error) {
	isFluxOrArgoObject := func(u *render.Unit) bool { return u.Definition != nil }
	if !slices.ContainsFunc(input, isFluxOrArgoObject) {
		return new(Inventory), nil
	}
	owners, err := findOwners(input, cluster)
	if err != nil {
		return nil, err
	}

	f := newFinder(input, cluster, owners)
	for _, o := range cluster.All() {
		f.attributeToUnits(o)
	}
	if !complete {
		f.attributeObjectsMissingFromDump()
	}
	return f.result, nil
}

// finder builds an Inventory. An owner is a Flux or Argo CD object that, by the cluster's labels,
// annotations or status lists, delivered an object. Its inputUnits are the units of the same name in
// the user's input.
type finder struct {
	result  *Inventory
	owners  *ownerIndex
	cluster *model.Snapshot
	// renderedBy has the units of the input by the objects that they render.
	renderedBy map[model.Reference][]*render.Unit
	// required is what the pools and Clusters of the input and the cluster refer to.
	required *kinds.Required
	// units caches the results of unitOf.
	units map[*owner]*render.Unit
}

func newFinder(input []*render.Unit, cluster *model.Snapshot, owners *ownerIndex) *finder {
	renderedBy := map[model.Reference][]*render.Unit{}
	referrers := kinds.ObjectsWithParts(cluster)
	for _, u := range input {
		for _, o := range u.Objects {
			renderedBy[o.Reference()] = append(renderedBy[o.Reference()], u)
			referrers = append(referrers, o.Object)
		}
	}
	return &finder{
		result:     &Inventory{KnownOnlyByName: map[model.Reference]bool{}, observed: map[*render.Unit]bool{}},
		owners:     owners,
		cluster:    cluster,
		renderedBy: renderedBy,
		required:   kinds.NewRequired(referrers),
		units:      map[*owner]*render.Unit{},
	}
}

// attributeObjectsMissingFromDump covers the objects that only the status of a Flux or Argo CD object lists.
func (f *finder) attributeObjectsMissingFromDump() {
	for _, ref := range lists.Distinct(f.owners.listed) {
		if _, stored := f.cluster.Get(ref.GroupKind, ref.Namespace, ref.Name); stored || f.inputRenders(ref) {
			continue
		}
		if deletionMayDeleteMachines(ref) || f.required.Has(ref) {
			f.attributeToUnits(f.newNameOnlyObject(ref))
		}
	}
}

func (f *finder) inputRenders(ref model.Reference) bool { return len(f.renderedBy[ref]) > 0 }

func deletionMayDeleteMachines(ref model.Reference) bool {
	switch gk := ref.GroupKind; {
	case kinds.OwnsMachines(gk), kinds.IsHost(gk), manifest.IsNamespace(gk):
		return true
	case gk == manifest.CRD: // Its name is PLURAL.GROUP.
		return kinds.DescribesMachines(model.GroupKind{Group: kinds.ParseKind(ref.Name).Group})
	}
	// A product such as Rancher turns the objects of its own kinds into Cluster API objects.
	return slices.Contains([]kinds.Role{kinds.InfrastructureCluster, kinds.InfrastructurePool, kinds.Product}, kinds.RoleOf(ref.GroupKind))
}

// deletionMatters reports whether pruning an object can affect machines. An object that a controller
// generated is not pruned, even if it has copied the labels of a delivered one.
func (f *finder) deletionMatters(o *model.Object) bool {
	if Generated(o) || o.Find("metadata", "deletionTimestamp").Exists() {
		return false
	}
	if f.required.Has(o.Reference()) {
		return true
	}
	return deletionMayDeleteMachines(o.Reference()) || kinds.IsTemplate(o.GroupKind()) || kinds.IsNodeConfig(o)
}

func (f *finder) attributeToUnits(o *model.Object) {
	if !f.deletionMatters(o) {
		return
	}
	hasUnit := f.addToOwners(o) != nil
	if !hasUnit && kinds.OwnsMachines(o.GroupKind()) && !f.inputRenders(o.Reference()) {
		f.result.PoolsOfOtherUnits = append(f.result.PoolsOfOtherUnits, o)
	}
}

// addToOwners adds an object to the units that own it, and returns the first of them.
func (f *finder) addToOwners(object *model.Object) *render.Unit {
	var first *render.Unit
	for _, owner := range f.owners.ownersOf(object) {
		looksRemoved := !f.stillRenders(owner, object.Reference())
		if looksRemoved && slices.ContainsFunc(owner.inputUnits, mayHideObjects) {
			continue // It may be in a part that failed to render, and that failure is reported instead.
		}
		u := f.unitOf(owner)
		if u == nil {
			continue // The change does not concern this owner.
		}
		u.Objects = append(u.Objects, &render.Object{Object: object})
		u.Content |= manifest.ContentOf(object.GroupKind())
		if !f.inputRenders(object.Reference()) {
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
	if skippedByUser := u.Excluded && len(u.Gaps) > 0 && len(u.Objects) == 0; skippedByUser {
		return true
	}
	return target.MayHidePools(u)
}

func (f *finder) newNameOnlyObject(ref model.Reference) *model.Object {
	f.result.KnownOnlyByName[ref] = true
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
