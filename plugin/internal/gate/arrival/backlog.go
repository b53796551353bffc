package arrival

import (
	"context"
	"slices"
	"time"
)

// backlog has the earlier commits that a lagging delivery tool may have applied after the change was
// committed, or since the first poll:
//
//	10:00  Commit A is pushed, and Flux fetches it.
//	10:01  The awaited commit B is pushed.
//	10:03  Flux applies A.
//
// That write is newer than B, and has other values. Without the backlog, it would look like a later push.
type backlog struct {
	commits []Commit
	// whyIncomplete is set if there may be more such commits, or one cannot be rendered.
	whyIncomplete string
}

// backlogOf goes back through the history to a commit that the cluster is known to have reached: one
// that matches the first observation, or that is older than any lag.
func (f *Follower) backlogOf(ctx context.Context, h History, first observation) (backlog, error) {
	var b backlog
	wasAtBase := first.allFields(hasOldValue)
	for _, commit := range h.Earlier {
		if wasAtBase && !commit.AfterBase { // only the commits of the change itself can still be applied
			return b, nil
		}
		objects, err := f.manifestsAt(ctx, commit)
		if err != nil {
			return backlog{}, err
		}

		b.commits = append(b.commits, commit)
		atCommit, readable := objects[first.edit.ref]
		if !readable && b.whyIncomplete == "" {
			b.whyIncomplete = "the earlier commit " + shortID(commit) + " cannot be rendered to tell whether these values come from that commit"
		}
		clusterWasHere := !commit.AfterBase && slices.ContainsFunc(atCommit.objects, first.matchesManifest)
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
	return !c.AfterBase && c.Time.Add(longestLag).Before(h.Head.Time)
}
