// Package inventory finds out which unit delivered each object of a cluster or a dump, so that
// what a unit no longer delivers is pruned as it is between two revisions.
package inventory

import (
	"cmp"
	"path"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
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
	// Undecided are the objects that the units no longer render, and whose Relevance stays Undecided.
	Undecided []model.Reference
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
// If complete is true, a Relevant object that the snapshot lacks does not exist.
func Find(input []*render.Unit, cluster *model.Snapshot, complete bool, settings Settings) (*Inventory, error) {
	isFluxOrArgoObject := func(u *render.Unit) bool { return u.Definition != nil }
	if !slices.ContainsFunc(input, isFluxOrArgoObject) {
		return new(Inventory), nil
	}
	owners, err := findOwners(input, cluster)
	if err != nil {
		return nil, err
	}

	f := newFinder(input, cluster, owners, settings)
	for _, o := range cluster.All() {
		f.attributeToUnits(o)
	}
	f.attributeUnreadObjects(complete)
	return f.result, nil
}

// finder builds an Inventory. An owner is a Flux or Argo CD object that, by the cluster's labels,
// annotations or status lists, delivered an object. Its inputUnits are the units of the same name in
// the user's input.
type finder struct {
	result     *Inventory
	owners     *ownerIndex
	cluster    *model.Snapshot
	renderedBy Rendered
	relevance  *Classifier
	// units caches the results of unitOf.
	units map[*owner]*render.Unit
}

func newFinder(input []*render.Unit, cluster *model.Snapshot, owners *ownerIndex, settings Settings) *finder {
	var desired []*model.Object
	for _, u := range input {
		for _, o := range u.Objects {
			desired = append(desired, o.Object)
		}
	}
	return &finder{
		result:     &Inventory{KnownOnlyByName: map[model.Reference]bool{}, observed: map[*render.Unit]bool{}},
		owners:     owners,
		cluster:    cluster,
		renderedBy: IndexRendered(input),
		relevance:  NewClassifier(settings, desired, kinds.ObjectsWithParts(cluster)),
		units:      map[*owner]*render.Unit{},
	}
}

// Rendered has units by the objects that they render.
type Rendered map[model.Reference][]*render.Unit

// IndexRendered lists each object without its namespace too. The manifest of an unknown cluster-scoped
// kind gets a default namespace, which its entry in an inventory lacks.
func IndexRendered(units []*render.Unit) Rendered {
	index := Rendered{}
	for _, u := range units {
		for _, o := range u.Objects {
			for _, ref := range []model.Reference{o.Reference(), {GroupKind: o.GroupKind(), Name: o.Name}} {
				index[ref] = append(index[ref], u)
			}
		}
	}
	return index
}

// attributeUnreadObjects covers the objects that only the status of a Flux or Argo CD object lists.
func (f *finder) attributeUnreadObjects(complete bool) {
	for _, ref := range lists.Distinct(f.owners.listed) {
		if _, stored := f.cluster.Get(ref.GroupKind, ref.Namespace, ref.Name); stored {
			continue
		}
		// An object that moves to another unit may be pruned too. But without its content it would look
		// edited, which is harmless only for a Namespace or CRD.
		if f.inputRenders(ref) && !IsContainer(ref.GroupKind) || !f.leavesAny(f.owners.listedBy[ref], ref) {
			continue
		}
		switch relevance := f.relevance.OfName(ref); {
		case relevance == Undecided:
			f.addUndecided(ObjectWithOnlyName(ref))
		case relevance == Relevant && !complete:
			f.attributeToUnits(f.newNameOnlyObject(ref))
		}
	}
}

func (f *finder) inputRenders(ref model.Reference) bool { return len(f.renderedBy[ref]) > 0 }

func (f *finder) leavesAny(owners []*owner, ref model.Reference) bool {
	return slices.ContainsFunc(owners, func(o *owner) bool { return !f.stillRenders(o, ref) })
}

// attributeToUnits skips an object that a controller generated. That is not pruned, even if it has copied the
// labels of a delivered one.
func (f *finder) attributeToUnits(o *model.Object) {
	if Generated(o) || conditions.IsDeleting(o) {
		return
	}
	ref := o.Reference()
	if !f.isComparedWithinUnit(o) && !f.leavesItsUnit(o) {
		return
	}

	switch relevance := f.relevance.OfObject(o); {
	case relevance == Undecided && !f.inputRenders(ref):
		f.addUndecided(o)
	case relevance == Relevant:
		hasUnit := f.addToOwners(o) != nil
		if !hasUnit && kinds.OwnsMachines(ref.GroupKind) && !f.inputRenders(ref) {
			f.result.PoolsOfOtherUnits = append(f.result.PoolsOfOtherUnits, o)
		}
	}
}

// isComparedWithinUnit reports whether an object's unit matters even if it still renders the object. A
// HelmRelease that is reinstalled, for example, recreates its pools and their Namespace.
func (f *finder) isComparedWithinUnit(o *model.Object) bool {
	gk := o.GroupKind()
	return kinds.RoleOf(gk) != kinds.Unrelated || IsContainer(gk) || kinds.IsHost(gk) || kinds.IsNodeConfig(o) || f.relevance.required.Has(o.Reference())
}

// leavesItsUnit does not trust the labels of an owned object. The Secret of an ExternalSecret, for example,
// has a copy of that object's labels.
func (f *finder) leavesItsUnit(o *model.Object) bool {
	if len(f.owners.listedBy[o.Reference()]) == 0 && o.Find("metadata", "ownerReferences").Exists() {
		return false
	}
	return f.leavesAny(f.owners.ownersOf(o), o.Reference())
}

func (f *finder) addUndecided(object *model.Object) {
	for _, owner := range f.owners.ownersOf(object) {
		if !slices.ContainsFunc(owner.inputUnits, MayHideObjects) && f.unitOf(owner) != nil {
			f.result.Undecided = append(f.result.Undecided, object.Reference())
			return
		}
	}
}

// addToOwners adds an object to the units that own it, and returns the first of them.
func (f *finder) addToOwners(object *model.Object) *render.Unit {
	var first *render.Unit
	for _, owner := range f.owners.ownersOf(object) {
		looksRemoved := !f.stillRenders(owner, object.Reference())
		if looksRemoved && slices.ContainsFunc(owner.inputUnits, MayHideObjects) {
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

// MayHideObjects reports whether a unit may deliver pools that its output lacks.
func MayHideObjects(u *render.Unit) bool {
	if u.Excluded && len(u.Gaps) > 0 && len(u.Objects) == 0 { // The user has skipped it.
		return true
	}
	return target.MayHidePools(u)
}

func (f *finder) newNameOnlyObject(ref model.Reference) *model.Object {
	f.result.KnownOnlyByName[ref] = true
	return ObjectWithOnlyName(ref)
}

// ObjectWithOnlyName stands for an object that could not be read.
func ObjectWithOnlyName(ref model.Reference) *model.Object {
	root := &yaml.Node{Kind: yaml.MappingNode}
	manifest.SetAt(root, []string{"apiVersion"}, manifest.StringNode(path.Join(ref.Group, "v1")))
	manifest.SetAt(root, []string{"kind"}, manifest.StringNode(ref.Kind))
	manifest.SetAt(root, []string{"metadata", "name"}, manifest.StringNode(ref.Name))
	o := model.NewObject(root, model.Origin{})
	o.Namespace = ref.Namespace
	return o
}

// HasOnlyName reports whether an object is a result of ObjectWithOnlyName.
func HasOnlyName(o *model.Object) bool {
	return o.Origin.File == "" && o.Origin.Context == "" && !o.Find("metadata", "resourceVersion").Exists()
}

// PruneCandidates lists the objects that the units may prune, and that must be read to judge that.
func (inv *Inventory) PruneCandidates(desired *model.Snapshot) []model.Reference {
	out := slices.Clone(inv.Undecided)
	for _, u := range inv.Units {
		for _, o := range u.Objects {
			_, delivered := desired.Get(o.GroupKind(), o.Namespace, o.Name)
			if !slices.Contains(Kinds, o.GroupKind()) && (!delivered || inv.KnownOnlyByName[o.Reference()]) {
				out = append(out, o.Reference())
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
