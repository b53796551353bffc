package arrival

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// One refused object can keep a whole sync from happening:
//
//	Commit A  is applied.
//	Commit B  edits the pools web and gpu. The edit of web is refused, so neither is applied.
//	Commit C  repairs web, and is the awaited change. Its base is B.
//
// The sync of C also rolls gpu. That web still has the values of A shows where the cluster is, so the
// caller makes a second plan with A as the base, and extends the first by it.

// ClusterCommit finds the commit before the base that the first poll shows the cluster to be at. It
// goes back through the history until every edited object has matched a commit. It finds none if the
// objects are at the base or beyond, or if no commit has their values.
func (f *Follower) ClusterCommit(ctx context.Context) (at Commit, found bool) {
	editsWithoutCommit := lists.Filter(f.plan.edits(), f.wasBehindBase)
	for _, commit := range f.history.Earlier {
		if len(editsWithoutCommit) == 0 {
			return at, found
		}
		objects, err := f.manifestsAt(ctx, commit)
		if err != nil {
			return at, found // the next poll reports a timeout or a signal
		}

		stillWithoutCommit := lists.Filter(editsWithoutCommit, func(e *edit) bool { return !f.firstPollMatches(e, objects[e.ref]) })
		explainsAnObject := len(stillWithoutCommit) < len(editsWithoutCommit)
		if explainsAnObject && !commit.IsPartOfChange {
			at = commit
			found = true
		}
		editsWithoutCommit = stillWithoutCommit
	}

	if f.history.BeforeInput.ID != "" && slices.ContainsFunc(editsWithoutCommit, f.wasAbsent) { // the cluster is at a commit without any of the manifests
		return f.history.BeforeInput, true
	}
	return at, found
}

// wasBehindBase reports whether the first poll suggests that an object never got the base's manifest: it was
// absent, or had neither the old nor the new value of a field. Manual edits do not count.
func (f *Follower) wasBehindBase(e *edit) bool {
	if e.created || f.progressOf(e).status != awaited {
		return false
	}
	if f.wasAbsent(e) {
		return true
	}
	first := f.progressOf(e).firstSeen
	return first.anyField(hasThirdValue) && !first.overwrittenByHand()
}

func (f *Follower) wasAbsent(e *edit) bool {
	return !f.progressOf(e).seen
}

func (f *Follower) firstPollMatches(e *edit, atCommit manifestsAtCommit) bool {
	if f.wasAbsent(e) {
		return atCommit.absent
	}
	return slices.ContainsFunc(atCommit.objects, f.progressOf(e).firstSeen.matchesManifest)
}

// Extend adds the pools that only the plan for an earlier base has, and reports whether there are any.
// It replaces no pool, because other objects may be at the base already.
func (p *Plan) Extend(earlier *Plan) bool {
	added := lists.Filter(earlier.Pools, func(pool *Pool) bool { return !slices.ContainsFunc(p.Pools, pool.hasSameName) })
	for _, pool := range added {
		pool.ofEarlierCommit = true
	}
	p.Pools = append(p.Pools, added...)
	p.Inputs = append(p.Inputs, earlier.Inputs...)
	return len(added) > 0
}
