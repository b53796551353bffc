package inventory

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// `flux build` and `argocd app manifests` print all that one unit delivers, and mark each object
// with that unit. This file makes the unit of such output.

// MayNameUnit reports whether manifests have such marks. Objects from a cluster have them too,
// but are rarely all that their unit delivers.
func MayNameUnit(objects []*model.Object) bool {
	marked := func(o *model.Object) bool { return definitionOf(o, nil) != nil }
	return slices.ContainsFunc(objects, marked) && !slices.ContainsFunc(objects, ownership.Stored)
}

// Tracked sorts manifests into the units that their marks name, and returns the rest. Definitions
// come from the cluster; before that is read, it is nil.
func Tracked(objects []*render.Object, cluster *model.Snapshot) (units []*render.Unit, rest []*render.Object) {
	byName := map[model.Reference]*render.Unit{}
	for _, o := range objects {
		definition := definitionOf(o.Object, cluster)
		if definition == nil {
			rest = append(rest, o)
			continue
		}
		u := byName[definition.Reference()]
		if u == nil {
			u = &render.Unit{
				ID:         render.ID{Kind: definition.Kind, Namespace: definition.Namespace, Name: definition.Name},
				Definition: &render.Object{Object: definition}, Home: ".", Selected: true,
			}
			byName[definition.Reference()], units = u, append(units, u)
		}
		u.Objects = append(u.Objects, o)
	}
	if len(units) == 1 { // Argo CD does not mark CRDs
		units[0].Objects, rest = objects, nil
	}
	for _, u := range units {
		u.Content = (&render.Output{Objects: u.Objects}).Content()
	}
	return units, rest
}

// definitionOf finds the unit that the marks on a manifest name. If the cluster lacks it, it has
// only its name.
func definitionOf(o *model.Object, cluster *model.Snapshot) *model.Object {
	if ref, labeled := fluxOwner(o, manifest.Kustomization); labeled {
		if cluster != nil {
			if stored, ok := cluster.Get(ref.GroupKind, ref.Namespace, ref.Name); ok {
				return stored
			}
		}
		return onlyName(ref)
	}
	if instance := trackedBy(o); instance != "" {
		return cmp.Or(application(cluster, instance), onlyName(model.Reference{GroupKind: manifest.Application, Name: instance}))
	}
	for _, key := range trackingLabels {
		instance, labeled := o.Label(key)
		switch {
		case !labeled:
		case cluster == nil:
			return onlyName(model.Reference{GroupKind: manifest.Application, Name: instance})
		case application(cluster, instance) != nil: // charts set the same label
			return application(cluster, instance)
		}
	}
	return nil
}

// application finds an Application by the name under which Argo CD tracks it.
func application(cluster *model.Snapshot, instance string) *model.Object {
	if cluster == nil {
		return nil
	}
	for _, app := range cluster.List(manifest.Application, "") {
		if instance == app.Name || instance == app.Namespace+"_"+app.Name {
			return app
		}
	}
	return nil
}

// IsOwner reports whether a cluster records the objects of a unit.
func IsOwner(u *render.Unit) bool {
	return u.Definition != nil && (slices.Contains(Kinds, u.Definition.GroupKind()) || u.Definition.GroupKind() == manifest.Release)
}
