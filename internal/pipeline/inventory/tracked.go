package inventory

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// `flux build` and `argocd app manifests` print all objects of one unit (a Kustomization or an
// Application), with tracking labels that name the unit. This file rebuilds the unit from them.

// MayNameUnit reports whether manifests have tracking labels or annotations. It is false for objects
// from a cluster, which have them too, but are rarely all that their unit delivers.
func MayNameUnit(objects []*model.Object) bool {
	marked := func(o *model.Object) bool { return definitionOf(o, nil) != nil }
	return slices.ContainsFunc(objects, marked) && !slices.ContainsFunc(objects, ownership.IsFromCluster)
}

// GroupByTrackingLabel sorts manifests into the units that their labels name, and returns the rest. The
// units' definitions come from the cluster, which is nil until it has been read.
func GroupByTrackingLabel(objects []*render.Object, cluster *model.Snapshot) (units []*render.Unit, rest []*render.Object) {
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
				Definition: &render.Object{Object: definition}, ManagementClusterPath: ".", Selected: true,
			}
			byName[definition.Reference()] = u
			units = append(units, u)
		}
		u.Objects = append(u.Objects, o)
	}
	if len(units) == 1 { // it gets the unlabeled objects too, since Argo CD does not label CRDs
		units[0].Objects, rest = objects, nil
	}
	for _, u := range units {
		u.Content = (&render.Output{Objects: u.Objects}).Content()
	}
	return units, rest
}

// definitionOf returns the Kustomization or Application that the labels of a manifest name, or nil. If
// the cluster lacks it, the result has only a name.
func definitionOf(o *model.Object, cluster *model.Snapshot) *model.Object {
	if ref, labeled := fluxOwner(o, manifest.Kustomization); labeled {
		if stored := cluster.Find(ref); stored != nil {
			return stored
		}
		return ObjectWithOnlyName(ref)
	}
	if instance := trackingApplication(o); instance != "" {
		return cmp.Or(findApplication(cluster, instance), ObjectWithOnlyName(model.Reference{GroupKind: manifest.Application, Name: instance}))
	}
	for _, key := range trackingLabels {
		instance, labeled := o.Label(key)
		switch {
		case !labeled:
			continue
		case cluster == nil: // until the cluster is read, assume that the label is Argo CD's
			return ObjectWithOnlyName(model.Reference{GroupKind: manifest.Application, Name: instance})
		case findApplication(cluster, instance) != nil: // otherwise a chart has set the same label
			return findApplication(cluster, instance)
		}
	}
	return nil
}

// findApplication finds an Application by the name under which Argo CD tracks it.
func findApplication(cluster *model.Snapshot, instance string) *model.Object {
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

// TracksItsObjects reports whether a unit is of a kind whose objects a cluster tracks.
func TracksItsObjects(u *render.Unit) bool {
	return u.Definition != nil && (slices.Contains(Kinds, u.Definition.GroupKind()) || u.Definition.GroupKind() == manifest.Release)
}
