package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// IsAlreadyStored reports whether an object from a cluster has the manifest's spec, although the two are spelled
// differently. A webhook or controller that rewrites an object drops "files: []", adds "discovery: {}", and
// turns "10m" into "10m0s".
func IsAlreadyStored(stored, manifest *model.Object) bool {
	if !ownership.IsFromCluster(stored) {
		return false
	}
	edits, err := findEdits(inStorageVersion(stored).Get("spec"), inStorageVersion(manifest).Get("spec"))
	return err == nil && !slices.ContainsFunc(edits, func(e edit) bool { return !e.addsOrRemoves() || !isEmpty(e.value()) })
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
		return durationOf(e.old) == durationOf(e.new)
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

// isEmpty reports whether a value is one that Go's omitempty drops, or a map of such values.
func isEmpty(v model.Value) bool {
	if v.IsScalar() {
		return !v.Exists() || slices.Contains([]string{"", "0", "false"}, v.Text())
	}
	for _, field := range v.Fields() {
		if !isEmpty(field) {
			return false
		}
	}
	return len(v.Items()) == 0
}
