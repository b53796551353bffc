package ownership

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Removes reports whether applying a manifest that omits a field certainly removes the field from old.
// An object in a cluster may have fields that no manifest ever had. If both objects were exported from
// a cluster, they count as two versions of a manifest.
func Removes(old, manifest *model.Object, keys ...string) bool {
	if !IsFromCluster(old) || IsFromCluster(manifest) {
		return true
	}
	return Of(old, nil).Get(keys...).CertainlyOwned()
}

// IsFromCluster reports whether an object is as an API server returned it, and so has all its fields. A
// status alone does not show that. The object may be nil.
func IsFromCluster(o *model.Object) bool {
	return o != nil && o.Provenance() == model.Stored
}

// HidesRemovals reports whether an apply may remove a field of an object from a cluster although Removes says no.
// Either the object does not show its applier, or that is Helm 3. Helm removes what its previous release had,
// even if somebody has changed the field since, and so has taken over its record.
func HidesRemovals(stored *model.Object) bool {
	f := Of(stored, nil)
	return !f.showsApplier || f.appliedByHelm3
}
