package inventory

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// OwnerReferences returns the objects that metadata.ownerReferences names.
func OwnerReferences(o *model.Object) []model.Reference {
	return lists.Map(o.Find("metadata", "ownerReferences").Items(), func(owner model.Value) model.Reference {
		return model.Reference{GroupKind: model.RefKind(owner), Namespace: o.Namespace, Name: owner.Find("name").Text()}
	})
}

// isAppliedByFluxOrHelm recognizes an object that only looks tracked by Argo CD. For example, a chart sets the
// label app.kubernetes.io/instance to the name of its release, which an Application may have too.
func isAppliedByFluxOrHelm(o *model.Object) bool {
	_, byKustomization := fluxOwner(o, manifest.Kustomization)
	return byKustomization || helmRelease(o).name != ""
}

// OwnedPoolsOf returns those of a cluster's pools that an Application has applied, and that have an owner.
// Argo CD drops such a pool from status.resources as soon as it leaves git, so only the pool's own tracking
// annotation or label still shows where it came from.
func OwnedPoolsOf(application *model.Object, pools []*model.Object) []*model.Object {
	instances := []string{application.Name, application.Namespace + "_" + application.Name}
	return lists.Filter(pools, func(pool *model.Object) bool {
		if len(OwnerReferences(pool)) == 0 || Generated(pool) || conditions.IsDeleting(pool) {
			return false
		}
		if _, annotated := pool.Annotation(wellknown.ArgoTrackingIDAnnotation); annotated {
			return slices.Contains(instances, trackingApplication(pool))
		}
		return !isAppliedByFluxOrHelm(pool) && slices.ContainsFunc(trackingLabels, func(key string) bool {
			instance, _ := pool.Label(key)
			return slices.Contains(instances, instance)
		})
	})
}
