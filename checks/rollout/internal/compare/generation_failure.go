package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file decides what it means if the objects of a Cluster cannot be generated from its ClusterClass.
// Either the change is certain not to work, or the manifests do not show enough to compare the pools.

// BrokenPatch returns the error of a ClusterClass patch that the change makes fail for a Cluster, or nil.
func BrokenPatch(t Topology) error { return t.topology.brokenPatch }

// findBrokenPatch returns the error of a patch that fails only after the change, and certainly so, or nil.
func (t *topology) findBrokenPatch() error {
	switch {
	case t.after.err == nil:
		return nil
	case !engine.IsPatchValueError(t.after.err, t.unknownVariables()...):
		return nil // no patch failed, or it reads a placeholder such as ${OS_VERSION}, and may work with the real value
	case engine.IsPatchValueError(t.before.err):
		return nil // one failed before too, so the stored Cluster may have a variable that its manifest lacks
	case t.worksWithStoredDefaults():
		return nil
	}
	return t.after.err
}

// keepsFailingPatch reports whether a patch fails for the Cluster as a server has stored it, and after the change too.
func (t *topology) keepsFailingPatch() bool {
	return !t.old.Rendered() && engine.IsPatchValueError(t.before.err) && engine.IsPatchValueError(t.after.err)
}

// worksWithStoredDefaults reports whether the patches work with the defaults of the old ClusterClass. Cluster
// API's webhook has written those into the stored Cluster, which may keep them when the class drops a default.
func (t *topology) worksWithStoredDefaults() bool {
	if !t.before.blueprint.isReadable() {
		return false
	}
	oldClass, newClass := t.before.blueprint, t.after.blueprint
	newCluster := t.after.store.data(t.new)
	withOldDefaults, _, _ := oldClass.Default(newCluster)
	if withOldDefaults == nil { // The old class refuses its variables.
		return false
	}
	_, _, err := newClass.GenerateFromManifests(withOldDefaults, t.after.versionOverrides)
	return err == nil
}

// generationFailure returns a note if the generated objects of the old or the new Cluster are missing or in doubt.
func (t *topology) generationFailure() (note model.NotEvaluated, failed bool) {
	note = model.NotEvaluated{ID: "topology", How: "correct the error, or add the ClusterClass and all its templates to both the input and the base"}
	switch doubtful := t.doubtfulFields(); {
	case t.after.err != nil:
		note.Because = "the topology cannot be computed: " + t.after.err.Error()
	case t.before.err != nil:
		note.Because = "the topology of the base cannot be computed: " + t.before.err.Error()
	case len(t.before.refusals) > 0:
		out := lists.Map(t.before.refusals, func(r engine.Refusal) string { return r.Field + ": " + r.Message })
		note.Because = "the Cluster in the base is not valid for its ClusterClass: " + strings.Join(out, "; ")
	case len(t.after.refusals) > 0:
		return acceptedRefusalNote(t.new), true
	case len(doubtful) > 0:
		note.Because = "a patch of the ClusterClass needs " + doubtful[0] + ", which the template omits, so the patch works only if the provider fills in that field"
		note.How = "check with `kubectl get -o yaml` that the template in the cluster has the field, and correct the patch if it does not"
		note.Object = t.new.Ref()
		return note, true
	default:
		return model.NotEvaluated{}, false
	}

	if t.before.isFullyGenerated() && t.after.isFullyGenerated() { // no class or template is missing
		note.How = "correct the error in the Cluster or its ClusterClass, or use --base live if the cluster does not report it"
	}
	note.Object = t.new.Ref()
	return note, true
}

// doubtfulFields lists the fields that the provider is assumed to fill in only before or only after the change.
//
// A patch may replace bastion.enabled in an AWSClusterTemplate whose manifest omits that field. It works
// only if the provider has defaulted the field, which is assumed. If that is wrong, and the patch exists:
//
//   - only after the change, then the change breaks the topology;
//   - only before it, then the change repairs the topology, and earlier edits roll out;
//   - both before and after, then the controller changes no pool before or after, so the assumption is safe.
func (t *topology) doubtfulFields() []string {
	before, after := t.before.assumedFields, t.after.assumedFields
	return lists.Filter(slices.Concat(after, before), func(field string) bool {
		return slices.Contains(before, field) != slices.Contains(after, field)
	})
}
