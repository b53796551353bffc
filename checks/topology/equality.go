package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// relevantAnnotations are the annotations of a Cluster that rules read.
var relevantAnnotations = []string{wellknown.UpgradeConcurrencyAnnotation, skipVersionAnnotation, skipClassAnnotation, hooksAnnotation, stepAnnotation}

// sameTopology reports whether two Clusters have the same topology and relevant annotations, regardless
// of formatting and API version.
func sameTopology(a, b *Cluster) bool {
	for _, key := range relevantAnnotations {
		x, inA := a.annotation(key)
		y, inB := b.annotation(key)
		if x != y || inA != inB {
			return false
		}
	}
	if a.hasTopology() != b.hasTopology() || !a.class.same(b.class) {
		return false
	}
	sameVersion := a.version.Version.String() == b.version.Version.String() && a.version.problem == b.version.problem
	if !sameVersion || a.version.isPlaceholder && a.version.Text() != b.version.Text() {
		return false
	}
	if a.topology == b.topology { // both Clusters share one parsed document
		return true
	}
	alreadyCompared := []string{"classRef", "class", "classNamespace", "version"}
	return canonical(a.topology, alreadyCompared...) == canonical(b.topology, alreadyCompared...)
}

// editsCluster reports whether the change edits the Cluster, also outside of its topology.
func (c *Change) editsCluster() bool {
	if c.Kind != Unchanged || c.isCreate() {
		return true
	}
	// The rest of the spec is filled in by controllers, or is fixed once the cluster exists.
	for _, path := range [][]string{{"metadata", "labels"}, {"metadata", "annotations"}, {"spec", "paused"}, {"spec", "availabilityGates"}} {
		after := c.New.Get(path...)
		before := c.Old.Get(path...)
		removes := c.baseIsManifest && setsOtherValue(before, after) // a live Cluster may have keys that others wrote
		if removes || setsOtherValue(after, before) {
			return true
		}
	}
	return false
}

// setsOtherValue reports whether v, or any of its keys, is set to a value that differs from other's.
func setsOtherValue(v, other model.Value) bool {
	if !v.IsMap() {
		return v.Exists() && !sameValue(v, other)
	}
	for key, field := range v.Fields() {
		if !sameValue(field, other.Get(key)) {
			return true
		}
	}
	return false
}

// sameValue compares two values as an API server would store them.
func sameValue(a, b model.Value) bool { return canonical(a) == canonical(b) }

// canonical serializes a value as an API server would store it, so null and empty collections count as
// absent. except lists top-level keys to leave out.
func canonical(v model.Value, except ...string) string {
	if v.Blank() {
		return ""
	}
	return v.Canonical(func(_ string, field model.Value) bool { return field.Blank() }, except...)
}
