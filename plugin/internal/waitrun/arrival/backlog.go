package arrival

import (
	"context"
	"slices"
	"time"
)

// backlog lists the commits before the awaited one that Flux or Argo CD may still have had to apply:
//
//	10:00  Commit A is pushed, and Flux fetches it.
//	10:01  The awaited commit B is pushed.
//	10:03  Flux applies A.
//
// The live object was now written after B, and does not have B's values. That looks as if a later push had
// overtaken B, unless A is known to be in the backlog.
type backlog struct {
	commits []Commit
	// whyIncomplete is set if there may be more such commits, or one cannot be rendered. It is shown to
	// the user, and calls the live object's values "these values".
	whyIncomplete string
}

// backlogOf goes back from the awaited commit to one that the cluster is known to have reached. firstPoll has
// the live values of one edited object when the wait began.
//
// The awaited change may have several commits: all those after --base-ref. h.Earlier begins with these,
// marked IsPartOfChange, and goes on with the base and its ancestors.
func (f *Follower) backlogOf(ctx context.Context, h History, firstPoll observation) (backlog, error) {
	var b backlog
	wasAtBase := firstPoll.allFields(hasOldValue)
	for _, commit := range h.Earlier {
		precedesChange := !commit.IsPartOfChange
		if wasAtBase && precedesChange { // the cluster has already applied this commit
			return b, nil
		}
		rendered, err := f.manifestsAt(ctx, commit)
		if err != nil {
			return backlog{}, err
		}

		b.commits = append(b.commits, commit)
		editedObject := firstPoll.edit.ref
		atCommit, wasRendered := rendered[editedObject]
		if !wasRendered && b.whyIncomplete == "" {
			b.whyIncomplete = "the earlier commit " + shortID(commit) + " cannot be rendered to tell whether these values come from that commit"
		}
		clusterWasHere := precedesChange && slices.ContainsFunc(atCommit.objects, firstPoll.matchesManifest)
		if clusterWasHere || h.isOlderThanLag(commit) {
			return b, nil
		}
	}

	switch {
	case wasAtBase, b.whyIncomplete != "": // the list is complete, or already has a reason
	case h.Truncated:
		b.whyIncomplete = "there are too many recent commits to tell whether these values come from an earlier commit; if a later push has overtaken this change, run wait for that push"
	case h.Shallow:
		b.whyIncomplete = "the clone is too shallow to tell whether these values come from an earlier commit; fetch the full history"
	}
	return b, nil
}

// longestLag is how long after a commit Flux or Argo CD may still be applying the previous one.
const longestLag = time.Hour

// isOlderThanLag reports whether an earlier commit is so old that no tool still applies those before
// it. The commits of the change are pushed together, whatever their dates.
func (h History) isOlderThanLag(c Commit) bool {
	return !c.IsPartOfChange && c.Time.Add(longestLag).Before(h.Head.Time)
}
