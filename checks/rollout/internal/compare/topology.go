package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// topology compares a Cluster that has spec.topology with its old state. It generates the Cluster's
// objects before and after the change, and decides for each pool whether its machines are replaced.
//
// The input has the manifests that the user applies, and the base has what existed before:
//
//	                           new          old          storedCluster
//	the Cluster is created     the input's  nil          nil
//	it gains a topology        the input's  nil          the base's
//	it is updated              the input's  the base's   the base's
//	only its class is edited   the base's   the base's   the base's
type topology struct {
	assessment *assessment
	new, old   *model.Object
	// storedCluster is what admission compares with. Unlike old, it need not have a topology.
	storedCluster *model.Object
	// before is the zero value if old is nil.
	before, after topologyState
	// representative, if set, is an equal Cluster whose verdicts this one copies.
	representative *topology

	// The results of resolveVersions.
	runningVersions       map[poolKey]string // before the change
	keepsRequestedVersion map[poolKey]bool
	deferrals             map[poolKey]deferral

	// The results of evaluate.
	pools       []*pool
	refusals    []engine.Refusal // of the Cluster itself
	applyOrder  *ApplyOrder
	brokenPatch error // of a ClusterClass patch that the change is certain to break

	// Caches that the pools share during evaluate.
	revertedEdits     []revertedEdit
	revertedEditsDone bool
	unknownFields     map[*model.Object]unknownFieldValues // of the old and the new Cluster
}

func hasTopology(o *model.Object) bool { return o != nil && o.Get("spec", "topology").Exists() }

func (t *topology) isNewCluster() bool { return t.storedCluster == nil }

// hadTopology reports whether the Cluster existed with spec.topology before the change.
func (t *topology) hadTopology() bool { return t.old != nil }

// isClusterInInput reports whether the input has the Cluster. If not, new is the object of the base.
func (t *topology) isClusterInInput() bool { return t.new != t.old }

// newTopology pairs a Cluster with its object in the base, which is nil for a new Cluster.
func (m *assessment) newTopology(c, old *model.Object) *topology {
	t := &topology{assessment: m, new: c, storedCluster: old, after: newTopologyState(m.newStore, c)}
	if hasTopology(old) {
		t.old = old
		t.before = newTopologyState(m.oldStore, old)
	}
	return t
}

// uneditedTopology compares a Cluster with itself, so that only its class and templates can differ.
func (m *assessment) uneditedTopology(cluster *model.Object) *topology {
	return m.newTopology(cluster, cluster)
}

// isRefused reports whether the change is refused as a whole.
func (t *topology) isRefused() bool {
	switch {
	case t.assessment.isClassRefused(classOf(t.new)):
		return true
	case t.assessment.isAdmitted(t.new):
		return false
	case len(t.after.refusals) > 0 && !t.hasOnlyAdmittedClassInInput():
		return true
	}
	return len(t.refusals) > 0 || t.brokenPatch != nil || t.isRefusedByOtherRules()
}

// isRefusedByOtherRules reports whether a rule outside this package, such as one about versions, refuses the Cluster.
func (t *topology) isRefusedByOtherRules() bool {
	return t.assessment.Refused != nil && t.assessment.Refused(t.new)
}

// isUpdate reports whether the input has a Cluster that the base has too.
func (t *topology) isUpdate() bool { return t.hadTopology() && t.isClusterInInput() }

// isClusterUnchanged reports whether the old and the new Cluster are identical, and no other rule refuses it.
func (t *topology) isClusterUnchanged() bool {
	return t.hadTopology() && !t.isRefusedByOtherRules() && isIdentical(t.old, t.new)
}
