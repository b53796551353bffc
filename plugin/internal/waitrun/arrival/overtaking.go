package arrival

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// Suppose that the awaited commit changes a pool's image from B to C, and the cluster shows D:
//
//	Commits in git   The cluster is  What wait does
//	D, B, C          behind          It goes on waiting for C.
//	B, C, D          ahead           It waits only for healthy pools, since C will never appear.
//
// A manual edit also leaves the cluster behind. This file looks for evidence that it is ahead. Without
// any, the change is still awaited.

// clockSkew is how far the clock that dates a commit may be behind that of the API server.
const clockSkew = time.Minute

// direction says on which side of a change an object is.
type direction int

const (
	behind direction = iota
	// undecided means that a sign of being ahead can be neither confirmed nor refuted by the history.
	undecided
	ahead
)

// relativePosition is where an object is in relation to a change, with the evidence.
type relativePosition struct {
	direction direction
	why       string
}

// locate decides whether an object with neither all old nor all new values is behind or ahead of the change.
// first is the object as the first poll saw it.
func (f *Follower) locate(ctx context.Context, current, first observation) (relativePosition, error) {
	history, err := f.historyOf(ctx, current.edit)
	if err != nil {
		return relativePosition{}, err
	}
	later, inLater, err := f.firstCommitMatching(ctx, history.Later, current)
	if err != nil {
		return relativePosition{}, err
	}

	if !inLater { // the clone may lack the later commit
		evidence := signOfRecentWrite(current, first, history.Head.Time)
		if evidence == "" {
			return relativePosition{behind, "nothing shows that a later change wrote these values"}, nil
		}
		return f.aheadUnlessEarlierMatches(ctx, history, current, first, evidence)
	}

	evidence := "commit " + shortID(later) + " has these values"
	if current.hasApplyTimeAfter(later.Time, clockSkew) {
		return relativePosition{ahead, evidence}, nil // Flux and Argo CD apply the newest commit
	}
	if !current.hasApplyTimeAfter(later.Time, 0) {
		return f.aheadUnlessEarlierMatches(ctx, history, current, first, evidence)
	}

	// The write came so soon after the later commit that the tool may still have been applying an earlier one.
	unapplied, err := f.backlogOf(ctx, history, first)
	if err != nil {
		return relativePosition{}, err
	}
	earlier, inEarlier, err := f.firstCommitMatching(ctx, unapplied.commits, current)
	switch {
	case err != nil:
		return relativePosition{}, err
	case inEarlier:
		why := fmt.Sprintf("both the earlier commit %s and the later commit %s have these values; run wait for the later push instead", shortID(earlier), shortID(later))
		return relativePosition{undecided, why}, nil
	}
	return relativePosition{ahead, evidence}, nil
}

// aheadUnlessEarlierMatches accepts weak evidence only if no earlier commit explains the live values too. It
// tries the commits that a lagging tool may still have had to apply, and older ones that edited the same files.
func (f *Follower) aheadUnlessEarlierMatches(ctx context.Context, history History, current, first observation, evidence string) (relativePosition, error) {
	unapplied, err := f.backlogOf(ctx, history, first)
	if err != nil {
		return relativePosition{}, err
	}
	earlier, inEarlier, err := f.firstCommitMatching(ctx, slices.Concat(unapplied.commits, history.SameFiles), current)
	switch {
	case err != nil:
		return relativePosition{}, err
	case inEarlier:
		return relativePosition{behind, "the earlier commit " + shortID(earlier) + " has these values"}, nil
	case unapplied.whyIncomplete != "":
		return relativePosition{undecided, unapplied.whyIncomplete}, nil
	}
	return relativePosition{ahead, evidence}, nil
}

// signOfRecentWrite says what shows that the delivery tool wrote the object after the commit, or returns "".
func signOfRecentWrite(current, first observation, committed time.Time) string {
	// If some fields have the new value and none has a third, that confirms the date, so no margin is needed.
	margin := clockSkew
	if !current.anyField(hasThirdValue) {
		margin = 0
	}

	switch {
	case current.changedByApplierSince(first):
		return "the object was written while wait was running"
	case current.hasApplyTimeAfter(committed, margin):
		return "the object was applied after the commit"
	}
	return ""
}

func shortID(c Commit) string { return c.ID[:min(len(c.ID), 12)] }
