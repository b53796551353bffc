package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// Three functions in this file ask whether a manifest only spells a stored object differently. They differ in what a
// wrong "yes" costs, so new code calls the one with the same consequence:
//
//	IsAlreadyStored       A warning of an edit in place is dropped.
//	isRespelledByCluster  One cause of a rollout is hidden, and the verdict stays.
//	convertsToStoredSpec  A ClusterClass passes the gate as unchanged, so this test is the strictest.

// IsAlreadyStored reports whether an object from a cluster has the manifest's spec, although the two are spelled
// differently. A webhook or controller that rewrites an object drops "files: []", adds "discovery: {}", and
// turns "10m" into "10m0s".
func IsAlreadyStored(stored, manifest *model.Object) bool {
	if !ownership.IsFromCluster(stored) {
		return false
	}
	edits, err := findEdits(inStorageVersion(stored).Get("spec"), inStorageVersion(manifest).Get("spec"))
	droppedScalars := []string{"", "0", "false"}
	if engine.TypeOf(manifest.APIVersion, manifest.Kind) != nil {
		// The conversion has removed the zeros that the cluster drops. A pointer, such as lockPassword, keeps its false.
		droppedScalars = []string{""}
	}
	return err == nil && !slices.ContainsFunc(edits, func(e edit) bool { return !e.addsOrRemoves() || !isEmpty(e.value(), droppedScalars) })
}

// convertsToStoredSpec reports whether a cluster that stores v1beta2 turns a v1beta1 manifest into the spec that it
// already has. Its v1beta1 view of a ClusterClass has a namespace in each reference, for example, which it does not store.
// Unlike IsAlreadyStored, it tells "default: false" from no default.
func convertsToStoredSpec(stored, manifest *model.Object) bool {
	if manifest.Version() != "v1beta1" || !ownership.IsFromCluster(stored) || !showsV1Beta2(stored) {
		return false
	}
	edits, err := findEdits(inStorageVersion(stored).Get("spec"), inStorageVersion(manifest).Get("spec"))
	return err == nil && len(edits) == 0
}

// isRespelledByCluster reports whether an edit only comes from the way in which a cluster writes one of Cluster API's
// own kinds as v1beta1. Such an edit is no cause of a rollout.
func isRespelledByCluster(stored *model.Object, e edit) bool {
	if stored.Version() != "v1beta1" || engine.TypeOf(stored.APIVersion, stored.Kind) == nil || !ownership.IsFromCluster(stored) {
		return false
	}
	switch path := e.value().Path(); {
	case strings.Contains(path, "].value"), strings.Contains(path, ".schema"):
		return false // The cluster keeps the values of variables and patches as they are.
	case strings.HasSuffix(path, ".ref.namespace"):
		return e.addsOrRemoves() && e.value().Text() == stored.Namespace
	case e.addsOrRemoves():
		return e.value().Blank()
	case strings.HasSuffix(strings.ToLower(path), "timeout"):
		return e.old.Duration() == e.new.Duration()
	}
	return false
}

// inStorageVersion converts one of Cluster API's own kinds to v1beta2, as its webhook does.
func inStorageVersion(o *model.Object) *model.Object {
	if o.Version() != "v1beta1" || engine.TypeOf(o.APIVersion, o.Kind) == nil {
		return o
	}
	return InVersionOf(o, &model.Object{APIVersion: o.Group() + "/v1beta2"})
}

// isEmpty reports whether a value is an empty list, one of the scalars that Go's omitempty drops, or a map of such values.
func isEmpty(v model.Value, droppedScalars []string) bool {
	if v.IsScalar() {
		return !v.Exists() || slices.Contains(droppedScalars, v.Text())
	}
	for _, field := range v.Fields() {
		if !isEmpty(field, droppedScalars) {
			return false
		}
	}
	return len(v.Items()) == 0
}
