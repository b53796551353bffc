package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// readAnnotations are the annotations of a Cluster that rules read.
var readAnnotations = []string{concurrencyAnnotation, skipVersionAnnotation, skipClassAnnotation, hooksAnnotation, stepAnnotation}

// sameTopology reports whether two sides ask for the same: the topology, however
// it is written and in whichever API version, and the annotations that rules
// read.
func sameTopology(a, b *Cluster) bool {
	for _, key := range readAnnotations {
		x, inA := a.annotation(key)
		y, inB := b.annotation(key)
		if x != y || inA != inB {
			return false
		}
	}
	if a.managed() != b.managed() || !a.class.same(b.class) {
		return false
	}
	if a.version.Version.String() != b.version.Version.String() || a.version.problem != b.version.problem || a.version.blank && a.version.Text() != b.version.Text() {
		return false
	}
	if a.topology == b.topology { // the revisions share what did not change
		return true
	}
	rest := []string{"classRef", "class", "classNamespace", "version"}
	return canonical(a.topology, rest...) == canonical(b.topology, rest...)
}

// writesCluster reports whether the change edits the Cluster, also outside of its topology.
func (c *Change) writesCluster() bool {
	if c.Kind != Unchanged || c.creates() {
		return true
	}
	// The rest of the spec is filled in by controllers, or is fixed once the cluster exists.
	for _, path := range [][]string{{"metadata", "labels"}, {"metadata", "annotations"}, {"spec", "paused"}, {"spec", "availabilityGates"}} {
		now := c.New.Get(path...)
		before := c.Old.Get(path...)
		removes := c.git && setsOtherValue(before, now) // a stored Cluster also has what others wrote
		if removes || setsOtherValue(now, before) {
			return true
		}
	}
	return false
}

func setsOtherValue(v, other model.Value) bool {
	if !v.IsMap() {
		return v.Exists() && !same(v, other)
	}
	for key, field := range v.Fields() {
		if !same(field, other.Get(key)) {
			return true
		}
	}
	return false
}

// same compares two values as an API server would store them.
func same(a, b model.Value) bool { return canonical(a) == canonical(b) }

// canonical writes a value so that two that are stored alike are written alike:
// what is null or an empty collection is as good as absent. Keys of the outermost mapping
// can be left out.
func canonical(v model.Value, except ...string) string {
	if v.Blank() {
		return ""
	}
	return v.Canonical(func(_ string, field model.Value) bool { return field.Blank() }, except...)
}
