package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// evaluate decides whether the change replaces the machines of a Cluster's control plane and worker pools.
// It runs the topology controller's generator on the old and the new Cluster, and compares the results.
// If it cannot, the answer is "unknown", with a note that tells the user why.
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
		t.markAllUnknown(missingTargetClassNote(classOf(t.new)))
		return
	}
	if note, unsupported := t.unsupportedNote(); unsupported {
		t.decideWithoutGenerating(note)
		return
	}

	t.findDuplicatePools()
	t.generate()
	// Patches fail on missing templates, so try again without patches.
	if t.hadTopology() && t.failsForMissingTemplates() {
		t.before.unpatched = true
		t.after.unpatched = true
		t.generate()
	}
	t.brokenPatch = t.findBrokenPatch()

	if t.isClusterInInput() {
		t.refusals, t.applyOrder = t.assessment.admitCluster(t.new, t.storedCluster)
		t.refusals = lists.Distinct(append(t.refusals, t.after.refusals...)) // both validate the variables
	}

	t.addPools()
	t.decidePools()
	t.readNewMachines() // for the rules that check whether a new machine would start
	t.addRemovedPools()
	t.releaseMemory()
}

// decidePools gives each pool its verdict. Pools that differ only in their names copy that of the first
// of them, their representative.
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

// movesToMissingClass reports whether the Cluster leaves a known class for one that is missing.
func (t *topology) movesToMissingClass() bool {
	if !t.hadTopology() || !t.before.hasClass() {
		return false
	}
	return !t.after.hasClass() && classOf(t.old) != classOf(t.new)
}

func missingTargetClassNote(class className) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "class-missing", Because: "ClusterClass " + class.namespace + "/" + class.name + ", to which the Cluster moves, is in neither the input nor the base",
		How: "correct the name of the ClusterClass, add the ClusterClass and its templates to the input, or use --base live",
	}
}

func (t *topology) failsForMissingTemplates() bool {
	return t.before.failsForMissingTemplates() || t.after.failsForMissingTemplates()
}

// incomparableNote returns a note if the Cluster, its class or a template has an unresolved value or an
// ambiguous definition. A version that is the same ${VARIABLE} on both sides does not change, so
// withPlaceholderVersions fills it in first.
func (t *topology) incomparableNote() (model.NotEvaluated, bool) {
	if note, incomparable := model.WhyIncomparable(withPlaceholderVersions(t.old, t.new)); incomparable {
		return note, true
	}
	if note, ambiguous := t.assessment.ambiguityNote(t.new); ambiguous {
		return note, true
	}

	for _, state := range []*topologyState{&t.before, &t.after} {
		if !state.hasClass() {
			continue
		}
		if note, ambiguous := t.assessment.ambiguityNote(state.blueprint.classAndTemplates...); ambiguous {
			return note, true
		}

		for _, o := range state.blueprint.classAndTemplates {
			old := t.assessment.oldStore.find(o.GroupKind(), o.Namespace, o.Name)
			changed := t.assessment.newStore.find(o.GroupKind(), o.Namespace, o.Name)
			if note, incomparable := model.WhyIncomparable(withPlaceholderVersions(old, changed)); incomparable {
				return note, true
			}
		}
	}
	return model.NotEvaluated{}, false
}

// markAllUnknown makes the verdicts of the remaining pools unknown, unless the topology is new and so cannot roll.
// A removed pool is deleted whatever the class generates.
func (t *topology) markAllUnknown(note model.NotEvaluated) {
	t.addPools()
	for _, p := range t.pools {
		if !t.hadTopology() {
			p.setOutcome(unchanged())
		} else {
			p.setOutcome(unknown(note))
		}
	}
	t.addRemovedPools()
}
