package arrival

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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

// resolveDefaults decides the fields in state maybeDefault, which the change removes but which still
// have a value. That is either the default, so the change has arrived, or a value from an earlier
// commit.
func (f *Follower) resolveDefaults(ctx context.Context, current observation) (observation, error) {
	if !current.anyField(maybeDefault) {
		return current, nil
	}

	candidates := slices.Concat(f.history.Earlier, f.history.SameFiles)
	if progress := f.progressOf(current.edit); progress.seen && progress.firstSeen.allFields(hasOldValue) {
		candidates = lists.Filter(candidates, func(c Commit) bool { return c.AfterBase })
	}
	_, inEarlier, err := f.firstCommitMatching(ctx, candidates, current)
	if inEarlier {
		return current.withPossibleDefaultsAs(hasOtherValue), nil
	}
	return current.withPossibleDefaultsAs(hasNewValue), err
}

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
func (f *Follower) locate(ctx context.Context, current, first observation) (relativePosition, error) {
	history, err := f.historyOf(ctx, current.edit)
	if err != nil {
		return relativePosition{}, err
	}
	later, inLater, err := f.firstCommitMatching(ctx, history.Later, current)
	if err != nil {
		return relativePosition{}, err
	}

	evidence := "commit " + shortID(later) + " has these values"
	if !inLater {
		evidence = signOfRecentWrite(current, first, history.Head.Time)
	}
	if evidence == "" {
		return relativePosition{behind, "nothing shows that a later change wrote these values"}, nil
	}

	// Flux and Argo CD apply the newest commit, so this write is not that of an earlier one.
	if inLater && current.appliedSince(later.Time, clockSkew) {
		return relativePosition{ahead, evidence}, nil
	}

	// A lagging tool may apply earlier commits after the date of this one, and shortly after that of a
	// later one. So check whether the values come from the backlog: the earlier commits that the
	// cluster may not have had yet.
	backlog, err := f.backlogOf(ctx, history, first)
	if err != nil {
		return relativePosition{}, err
	}

	// Older commits that touched the same files (SameFiles) may explain the values too. They do not
	// count if a later commit has the values, and the values were written after it.
	laterApplied := inLater && current.appliedSince(later.Time, 0)
	candidates := backlog.commits
	if !laterApplied {
		candidates = slices.Concat(backlog.commits, history.SameFiles)
	}

	earlier, inEarlier, err := f.firstCommitMatching(ctx, candidates, current)
	switch {
	case err != nil:
		return relativePosition{}, err
	case inEarlier && laterApplied:
		why := fmt.Sprintf("both the earlier commit %s and the later commit %s have these values; run wait for the later push instead", shortID(earlier), shortID(later))
		return relativePosition{undecided, why}, nil
	case inEarlier:
		return relativePosition{behind, "the earlier commit " + shortID(earlier) + " has these values"}, nil
	case backlog.whyIncomplete != "" && !laterApplied:
		return relativePosition{undecided, backlog.whyIncomplete}, nil
	}
	return relativePosition{ahead, evidence}, nil
}

// signOfRecentWrite says what shows that the delivery tool wrote the object after the commit, or returns "".
func signOfRecentWrite(current, first observation, committed time.Time) string {
	// If some fields have the new value and none has a third, that confirms the date, so no margin is needed.
	margin := clockSkew
	if !current.anyField(hasOtherValue) {
		margin = 0
	}

	switch {
	case current.deliveredSince(first):
		return "the object was written while wait was running"
	case current.appliedSince(committed, margin):
		return "the object was applied after the commit"
	}
	return ""
}

func shortID(c Commit) string { return c.ID[:min(len(c.ID), 12)] }
