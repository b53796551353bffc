package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// topology compares a Cluster that has spec.topology with its old state. It generates the Cluster's
// objects for both sides, and gives each pool a verdict. There are four situations:
//
//	                           new          old          oldCluster
//	the Cluster is created     the input's  nil          nil
//	it gains a topology        the input's  nil          the base's
//	it is updated              the input's  the base's   the base's
//	only its class is edited   the base's   the base's   the base's
type topology struct {
	assessment           *assessment
	new, old, oldCluster *model.Object
	// before is the zero value if old is nil.
	before, after topologySide
	// representative, if set, is an equal Cluster whose verdicts this one copies.
	representative *topology

	// The results of resolveVersions.
	runningVersions map[poolKey]string // before the change
	deferrals       map[poolKey]deferral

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

func (t *topology) isNewCluster() bool { return t.oldCluster == nil }

// isClusterInInput reports whether the input has the Cluster. If not, new is the object of the base.
func (t *topology) isClusterInInput() bool { return t.new != t.old }

// newTopology pairs a Cluster with its object in the base, which is nil for a new Cluster.
func (m *assessment) newTopology(c, old *model.Object) *topology {
	t := &topology{assessment: m, new: c, oldCluster: old, after: newTopologySide(m.newStore, c)}
	if hasTopology(old) {
		t.old = old
		t.before = newTopologySide(m.oldStore, old)
	}
	return t
}

// uneditedTopology has the same Cluster on both sides, so that only its class and templates can differ.
func (m *assessment) uneditedTopology(cluster *model.Object) *topology {
	return m.newTopology(cluster, cluster)
}

// evaluate gives a verdict to the control plane and each worker pool.
func (t *topology) evaluate() {
	// For an existing Cluster, the caller has already resolved the versions.
	if t.isNewCluster() {
		t.resolveVersions()
	}
	if note, incomparable := t.incomparableNote(); incomparable {
		t.markAllUnknown(note)
		return
	}
	if t.movesToMissingClass() {
		class := classOf(t.new)
		t.markAllUnknown(model.NotEvaluated{
			ID: "class-missing", Because: "ClusterClass " + class.namespace + "/" + class.name + ", to which the Cluster moves, is in neither the input nor the base",
			How: "correct the name of the ClusterClass, add the ClusterClass and its templates to the input, or use --base live",
		})
		return
	}

	if note, unsupported := t.unsupportedNote(); unsupported {
		t.decideWithoutGenerating(note)
		return
	}

	t.findDuplicatePools()
	t.generate()
	// Patches fail on missing templates, so try again without patches.
	if t.old != nil && t.failsForMissingTemplates() {
		t.before.unpatched = true
		t.after.unpatched = true
		t.generate()
	}
	t.brokenPatch = t.findBrokenPatch()

	if t.isClusterInInput() {
		t.refusals, t.applyOrder = t.assessment.admitCluster(t.new, t.oldCluster)
		t.refusals = lists.Distinct(append(t.refusals, t.after.refusals...)) // both validate the variables
	}

	t.addPools()
	t.decidePools()
	t.readNewMachines()
	t.addRemovedPools()
	t.releaseMemory()
}

// decidePools gives each pool its verdict. A representative comes before the pools that copy from it.
func (t *topology) decidePools() {
	decided := map[poolKey]*pool{}
	for _, p := range t.pools {
		if key, isDuplicate := t.after.representatives[p.key]; isDuplicate && t.canShareVerdict(decided[key]) {
			p.copyVerdict(decided[key])
			continue
		}
		p.setOutcome(t.poolOutcome(p))
		decided[p.key] = p
	}
}

// releaseMemory drops what only evaluate needs, because a fleet has thousands of topologies.
func (t *topology) releaseMemory() {
	t.before.generated = nil
	t.after.generated = nil
	t.revertedEdits = nil
	t.before.representatives = nil
	t.after.representatives = nil
	t.unknownFields = nil
	t.runningVersions = nil
}

// movesToMissingClass reports whether the Cluster leaves a known class for one that neither side has.
func (t *topology) movesToMissingClass() bool {
	if t.old == nil || t.before.blueprint == nil {
		return false
	}
	return t.after.blueprint == nil && classOf(t.old) != classOf(t.new)
}

func (t *topology) failsForMissingTemplates() bool {
	return t.before.failsForMissingTemplates() || t.after.failsForMissingTemplates()
}

// incomparableNote returns a note if the Cluster, its class or a template has an unresolved value or an
// ambiguous definition.
func (t *topology) incomparableNote() (model.NotEvaluated, bool) {
	if note, incomparable := model.WhyIncomparable(withPlaceholderVersions(t.old, t.new)); incomparable {
		return note, true
	}
	if note, ambiguous := t.assessment.ambiguityNote(t.new); ambiguous {
		return note, true
	}

	for _, v := range []*topologySide{&t.before, &t.after} {
		if v.blueprint == nil {
			continue
		}
		if note, ambiguous := t.assessment.ambiguityNote(v.blueprint.classAndTemplates...); ambiguous {
			return note, true
		}

		for _, o := range v.blueprint.classAndTemplates {
			old := t.assessment.oldStore.find(o.GroupKind(), o.Namespace, o.Name)
			changed := t.assessment.newStore.find(o.GroupKind(), o.Namespace, o.Name)
			if note, incomparable := model.WhyIncomparable(withPlaceholderVersions(old, changed)); incomparable {
				return note, true
			}
		}
	}
	return model.NotEvaluated{}, false
}

// markAllUnknown makes every verdict unknown, unless the topology is new and so cannot roll.
func (t *topology) markAllUnknown(note model.NotEvaluated) {
	t.addPools()
	for _, p := range t.pools {
		if t.old == nil {
			p.setOutcome(unchanged())
		} else {
			p.setOutcome(unknown(note))
		}
	}
}

// isRefused reports whether the change is refused as a whole.
func (t *topology) isRefused() bool {
	if len(t.refusals)+len(t.after.refusals) > 0 || t.brokenPatch != nil || t.assessment.isClassRefused(classOf(t.new)) {
		return true
	}
	return t.isRefusedByOtherRules()
}

// isRefusedByOtherRules reports whether a rule outside this package, such as one about versions, refuses the Cluster.
func (t *topology) isRefusedByOtherRules() bool {
	return t.assessment.Refused != nil && t.assessment.Refused(t.new)
}

// isUpdate reports whether the input has a Cluster that the base has too.
func (t *topology) isUpdate() bool { return t.old != nil && t.isClusterInInput() }

// isClusterUnchanged reports whether the old and the new Cluster are identical, and no other rule refuses it.
func (t *topology) isClusterUnchanged() bool {
	return t.old != nil && !t.isRefusedByOtherRules() && isIdentical(t.old, t.new)
}
