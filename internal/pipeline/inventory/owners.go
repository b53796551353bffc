package inventory

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Kinds are those of the units that record what they delivered.
var Kinds = []model.GroupKind{manifest.Kustomization, manifest.HelmRelease, manifest.Application, manifest.ApplicationSet}

// owner is a unit that the input, the cluster or an inventory names.
type owner struct {
	model.Reference
	// stored is its definition in the cluster, nil if that is not at hand.
	stored *model.Object
	// hasInventory is true if that definition lists its objects.
	hasInventory bool
	// rendered are the units of this name in the input. A repository may have one for each of
	// its management clusters.
	rendered []*render.Unit
}

// owners finds the units that an object of a cluster belongs to.
type owners struct {
	byName    map[model.Reference]*owner
	byRelease map[release][]*owner
	// byInstance has the Applications by the names under which Argo CD tracks them.
	byInstance map[string][]*owner
	// listing has the owners whose inventories list an object, and listed those objects in order.
	listing map[model.Reference][]*owner
	listed  []model.Reference
}

func findOwners(input []*render.Unit, cluster *model.Snapshot) (*owners, error) {
	all := &owners{
		byName: map[model.Reference]*owner{}, byRelease: map[release][]*owner{},
		byInstance: map[string][]*owner{}, listing: map[model.Reference][]*owner{},
	}
	for _, u := range input {
		if IsOwner(u) {
			o := all.define(u.Definition.Object)
			o.rendered = append(o.rendered, u)
		}
	}
	for _, definition := range cluster.Every(Kinds...) {
		entries, err := Entries(definition)
		if err != nil {
			return nil, manifest.Errorf(definition.At(definition.Value), "%v: export the object again", err)
		}
		o := all.define(definition)
		o.stored = definition
		o.hasInventory = len(entries) > 0 || definition.Find("status", "inventory").Exists()
		for _, ref := range entries {
			all.listed = append(all.listed, ref)
			all.listing[ref] = append(all.listing[ref], o)
			if slices.Contains(Kinds, ref.GroupKind) {
				all.add(ref)
			}
		}
	}
	return all, nil
}

func (all *owners) add(ref model.Reference) *owner {
	if known := all.byName[ref]; known != nil {
		return known
	}
	o := &owner{Reference: ref}
	all.byName[ref] = o
	if ref.GroupKind == manifest.Application {
		for _, instance := range []string{ref.Name, ref.Namespace + "_" + ref.Name} {
			all.byInstance[instance] = append(all.byInstance[instance], o)
		}
	}
	return o
}

func (all *owners) define(definition *model.Object) *owner {
	o := all.add(definition.Reference())
	if o.GroupKind == manifest.HelmRelease {
		name, namespace := flux.ReleaseName(definition)
		key := release{name, namespace}
		all.byRelease[key] = append(all.byRelease[key], o)
	}
	if o.GroupKind == manifest.Release {
		key := release{o.Name, o.Namespace}
		all.byRelease[key] = append(all.byRelease[key], o)
	}
	return o
}

// of lists the units that would delete an object if they pruned it.
func (all *owners) of(object *model.Object) []*owner {
	candidates := slices.Concat(all.listing[object.Reference()], all.byRelease[helmRelease(object)], all.byInstance[trackedBy(object)])
	for _, gk := range []model.GroupKind{manifest.Kustomization, manifest.HelmRelease} {
		if ref, found := fluxOwner(object, gk); found {
			candidates = append(candidates, all.byName[ref])
		}
	}
	for _, key := range trackingLabels {
		instance, _ := object.Label(key)
		candidates = append(candidates, all.byInstance[instance]...)
	}
	if ref, found := generatingSet(object); found {
		candidates = append(candidates, all.byName[ref])
	}
	return lists.Filter(lists.Distinct(candidates), func(o *owner) bool {
		return o != nil && o.Reference != object.Reference() && all.holds(o, object)
	})
}

// holds decides where the marks on an object and the inventory of a unit disagree.
func (all *owners) holds(o *owner, object *model.Object) bool {
	forgotten := o.hasInventory && !slices.Contains(all.listing[object.Reference()], o)
	switch o.GroupKind {
	case manifest.Kustomization, manifest.HelmRelease:
		if object.GroupKind() == manifest.CRD && o.GroupKind == manifest.HelmRelease && helmRelease(object).name == "" {
			return false // Helm never deletes what it installed from the folder crds
		}
		// Flux leaves its labels on what it stops delivering, and does not prune what another unit adopted.
		current, labeled := fluxOwner(object, o.GroupKind)
		adopted := labeled && current != o.Reference
		return !forgotten && !adopted
	case manifest.Application:
		if _, annotated := object.Annotation(trackingID); annotated {
			return slices.Contains(all.byInstance[trackedBy(object)], o)
		}
		return !forgotten // charts set the same label
	}
	return true
}
