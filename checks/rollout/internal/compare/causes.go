package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Generated objects show that a pool rolls, but not which line of the change is responsible. So this
// file undoes each edit of the Cluster or its class in turn, and generates the pool again.
//
// Suppose that a change raises a pool's replicas, and edits a variable that a patch writes into the image.
// With the old replicas, the machines are the same as with the whole change, so that edit is no cause.
// With the old variable they differ, so the variable is reported.

// findCauses returns the edits that are responsible for a pool's answer, which says whether it rolls. If
// no single edit is, because several have the same effect, it returns all edits.
func (t *topology) findCauses(p *pool, answer Answer) []Cause {
	var decisive []Cause
	all := []Cause{}
	for _, reverted := range t.revertEachEdit() {
		all = append(all, reverted.cause)
		if t.isDecisive(reverted, p, answer) {
			decisive = append(decisive, reverted.cause)
		}
	}
	if len(decisive) == 0 {
		return all
	}

	// Suppose that several references move to a new apiVersion together. Undoing only one of them seems to
	// make a difference, although the move as a whole may make none. So such edits are listed last.
	isAPIVersion := func(c Cause) bool { return strings.HasSuffix(c.Path, ".apiVersion") }
	return slices.Concat(lists.Filter(decisive, func(c Cause) bool { return !isAPIVersion(c) }), lists.Filter(decisive, isAPIVersion))
}

// isDecisive reports whether an edit affects the pool's machines when it is added to the rest of the change.
func (t *topology) isDecisive(reverted revertedEdit, p *pool, answer Answer) bool {
	withoutEdit, ok := reverted.state.generatedPool(p.key)
	if !ok {
		return false
	}
	withEdit, _ := t.after.generatedPool(p.key)
	comparison, err := p.compareGenerated(withoutEdit, withEdit)
	if err != nil {
		return false
	}

	schedulesRollout := !comparison.due.IsZero()
	// Removing defer-upgrade releases a pool that may still run an older version.
	mayResumeUpgrade := t.deferrals[p.key] == resumedMaybeBehind && reverted.deferredPools[p.key]
	makesAnswerUnknown := answer == Unknown && comparison.mayReplace
	return comparison.replaces || schedulesRollout || mayResumeUpgrade || makesAnswerUnknown
}

// revertedEdit is an edit, with what the Cluster would be without it.
type revertedEdit struct {
	cause         Cause
	state         topologyState    // has no pools if they were not generated
	deferredPools map[poolKey]bool // by defer-upgrade or hold-upgrade-sequence; set only for an edit of the Cluster
}

// revertEachEdit generates the topology once for each edit, with that edit undone. All pools share the result.
func (t *topology) revertEachEdit() []revertedEdit {
	if t.revertedEditsDone {
		return t.revertedEdits
	}

	t.revertedEditsDone = true
	candidates := slices.Concat(t.clusterCandidates(), t.classCandidates())
	if len(candidates) == 1 {
		t.revertedEdits = []revertedEdit{{cause: candidates[0].cause}} // nothing else can be the cause
	} else {
		t.revertedEdits = lists.Map(candidates[:min(len(candidates), maxEdits)], t.revertEdit)
	}
	return t.revertedEdits
}

// revertEdit generates the topology without one edit. If that fails, the result has only the cause.
func (t *topology) revertEdit(candidate candidateEdit) revertedEdit {
	out := revertedEdit{cause: candidate.cause}
	objectsWithoutEdit := candidate.reverted()
	if objectsWithoutEdit == nil {
		return out
	}

	// Generate in the same way as for the whole change, so that only the edit makes a difference.
	state := topologyState{
		store:            objectsWithoutEdit,
		cluster:          t.new,
		versionOverrides: t.after.versionOverrides,
		representatives:  t.after.representatives,
		unpatched:        t.after.unpatched,
	}

	// If the undone edit is in the Cluster, it may also change the class, pool versions and deferrals.
	class := classOf(t.new)
	if revertedContent, editIsInCluster := objectsWithoutEdit.overrides[t.new]; editIsInCluster {
		cluster, err := withContent(t.new, revertedContent)
		if err != nil {
			return out
		}
		class = classOf(cluster)
		state.versionOverrides = t.versionOverrides(cluster)
		out.deferredPools = deferredPools(cluster)
	}

	state.blueprint = state.store.blueprint(class)
	state.generate()
	out.state = state
	return out
}
