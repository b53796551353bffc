package inventory

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Kinds are the kinds of the units that record in their status what they delivered.
var Kinds = []model.GroupKind{manifest.Kustomization, manifest.HelmRelease, manifest.Application, manifest.ApplicationSet}

// owner is a Kustomization, HelmRelease or other unit that may have applied objects of a cluster. Two
// records show which ones: the tracking labels or annotations of each object, and the inventory, which is
// the list of objects in the unit's status. They can disagree. If a Kustomization with prune: false stops
// rendering a pool, the pool leaves the inventory but keeps its labels.
type owner struct {
	model.Reference
	// stored is its definition in the cluster, or nil if that was not read.
	stored *model.Object
	// hasInventory is true if that definition lists its objects.
	hasInventory bool
	// inputUnits are the units of this name in the input. A repository may have one for each of
	// its management clusters.
	inputUnits []*render.Unit
}

// ownerIndex finds the units that an object of a cluster belongs to.
type ownerIndex struct {
	byName    map[model.Reference]*owner
	byRelease map[release][]*owner
	// byInstance has the Applications by the names under which Argo CD tracks them.
	byInstance map[string][]*owner
	// listedBy has the owners whose inventories list an object. listed has those objects in order.
	listedBy map[model.Reference][]*owner
	listed   []model.Reference
}

// findOwners indexes the units of the user's input, those in the cluster, and those that only an inventory lists.
func findOwners(input []*render.Unit, cluster *model.Snapshot) (*ownerIndex, error) {
	index := &ownerIndex{
		byName: map[model.Reference]*owner{}, byRelease: map[release][]*owner{},
		byInstance: map[string][]*owner{}, listedBy: map[model.Reference][]*owner{},
	}
	for _, u := range input {
		if TracksItsObjects(u) {
			o := index.addDefinition(u.Definition.Object)
			o.inputUnits = append(o.inputUnits, u)
		}
	}
	for _, definition := range cluster.Every(Kinds...) {
		entries, err := Entries(definition)
		if err != nil {
			return nil, manifest.Errorf(definition.At(definition.Value), "%v: export the object again", err)
		}
		o := index.addDefinition(definition)
		o.stored = definition
		o.hasInventory = len(entries) > 0 || definition.Find("status", "inventory").Exists()
		for _, ref := range entries {
			index.listed = append(index.listed, ref)
			index.listedBy[ref] = append(index.listedBy[ref], o)
			if slices.Contains(Kinds, ref.GroupKind) {
				index.add(ref)
			}
		}
	}
	return index, nil
}

func (index *ownerIndex) add(ref model.Reference) *owner {
	if known := index.byName[ref]; known != nil {
		return known
	}
	o := &owner{Reference: ref}
	index.byName[ref] = o
	if ref.GroupKind == manifest.Application {
		for _, instance := range []string{ref.Name, ref.Namespace + "_" + ref.Name} {
			index.byInstance[instance] = append(index.byInstance[instance], o)
		}
	}
	return o
}

func (index *ownerIndex) addDefinition(definition *model.Object) *owner {
	o := index.add(definition.Reference())
	if o.GroupKind == manifest.HelmRelease {
		name, namespace := flux.ReleaseName(definition)
		key := release{name, namespace}
		index.byRelease[key] = append(index.byRelease[key], o)
	}
	if o.GroupKind == manifest.Release {
		key := release{o.Name, o.Namespace}
		index.byRelease[key] = append(index.byRelease[key], o)
	}
	return o
}

// ownersOf lists the units that would prune an object if they stopped delivering it.
func (index *ownerIndex) ownersOf(object *model.Object) []*owner {
	candidates := slices.Concat(index.listedBy[object.Reference()], index.byRelease[helmRelease(object)], index.byInstance[trackingApplication(object)])
	for _, gk := range []model.GroupKind{manifest.Kustomization, manifest.HelmRelease} {
		if ref, found := fluxOwner(object, gk); found {
			candidates = append(candidates, index.byName[ref])
		}
	}
	for _, key := range trackingLabels {
		instance, _ := object.Label(key)
		candidates = append(candidates, index.byInstance[instance]...)
	}
	if ref, found := generatingSet(object); found {
		candidates = append(candidates, index.byName[ref])
	}
	return lists.Filter(lists.Distinct(candidates), func(o *owner) bool {
		return o != nil && o.Reference != object.Reference() && index.owns(o, object)
	})
}

// owns decides whether o owns the object, also if the object's labels and o's inventory disagree.
func (index *ownerIndex) owns(o *owner, object *model.Object) bool {
	notInInventory := o.hasInventory && !slices.Contains(index.listedBy[object.Reference()], o)
	switch o.GroupKind {
	case manifest.Kustomization, manifest.HelmRelease:
		if IsFromCRDFolder(o.GroupKind, object) {
			return false
		}
		// Flux leaves its labels on what it stops delivering, and does not prune what another unit adopted.
		current, labeled := fluxOwner(object, o.GroupKind)
		adopted := labeled && current != o.Reference
		return !notInInventory && !adopted
	case manifest.Application:
		if _, annotated := object.Annotation(wellknown.ArgoTrackingIDAnnotation); annotated {
			return slices.Contains(index.byInstance[trackingApplication(object)], o)
		}
		return !notInInventory // charts set the same label
	}
	return true
}

// IsFromCRDFolder reports whether a HelmRelease has installed an object from the folder crds of its chart.
// Helm neither annotates nor deletes those. For a CRD that could not be read, this is unknown.
func IsFromCRDFolder(owner model.GroupKind, object *model.Object) bool {
	return owner == manifest.HelmRelease && object.GroupKind() == model.CRDKind && !HasOnlyName(object) && helmRelease(object).name == ""
}
