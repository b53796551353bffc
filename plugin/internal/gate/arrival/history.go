package arrival

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// longestLag is how long after a commit Flux or Argo CD may still be applying the previous one.
const longestLag = time.Hour

// ErrOutOfTime is what History.Compare returns once no time is left for the search.
var ErrOutOfTime = errors.New("the time ran out during the search of the git history")

// History has the git commits around a change, with which to tell whether a cluster is behind or ahead
// of it. The zero value has none.
type History struct {
	// Head is the commit that is checked out.
	Head Commit
	// Dirty is true if the work tree differs from Head, which may then lack a part of the change.
	Dirty bool
	// Earlier are the commits before Head, and Later those after it, nearest first. With a dirty
	// work tree, Head counts as an earlier one.
	Earlier, Later []Commit
	// SameFiles are the last commits up to the base that touch the files of the change. However old
	// they are, the changed fields most likely had other values there.
	SameFiles []Commit
	// BeforeInput is the commit before the earlier ones, if the repository had none of the input then.
	BeforeInput Commit
	// Shallow is true if the clone lacks commits that would be among the earlier ones.
	Shallow bool
	// Truncated is true if there are more earlier commits than are listed.
	Truncated bool
	// FindLater, if set, lists the later commits that the clone has by now.
	FindLater func(ctx context.Context) []Commit
	// Precedes, if set, reports whether a commit is the base or an ancestor of Head.
	Precedes func(ctx context.Context, commit string) bool
	// Compare renders a commit as the base of the change.
	Compare func(ctx context.Context, commit string) (*pipeline.Change, error)
}

// Commit is a commit with its committer's date.
type Commit struct {
	ID   string
	Time time.Time
	// AfterBase is true for an earlier commit that is a part of the change.
	AfterBase bool
}

// isOlderThanLag reports whether an earlier commit is so old that no tool still applies those before
// it. The commits of the change are pushed together, whatever their dates.
func (h History) isOlderThanLag(c Commit) bool {
	return !c.AfterBase && c.Time.Add(longestLag).Before(h.Head.Time)
}

// commitObjects are the followed objects as one commit has them. An object that could not be rendered
// has no entry.
type commitObjects map[model.Reference]manifestsAtCommit

// manifestsAtCommit is an object as a commit defines it. The zero value means that it is the same as in
// the work tree.
type manifestsAtCommit struct {
	// objects are normalized. There is one for each management cluster.
	objects []*model.Object
	absent  bool
}

// historyOf returns the history that applies to an edit. An uncommitted edit has no date and no later commits.
func (f *Follower) historyOf(ctx context.Context, e *edit) (History, error) {
	h := f.history
	if !h.Dirty {
		return h, nil
	}
	objects, err := f.manifestsAt(ctx, h.Head)
	if err != nil {
		return History{}, err
	}

	atHead, readable := objects[e.ref]
	differs := slices.ContainsFunc(atHead.objects, func(o *model.Object) bool { return !e.isContainedIn(o) })
	if !readable || atHead.absent || differs {
		h.Head = Commit{}
		h.Later = nil
	}
	return h, nil
}

// firstCommitMatching finds the first of the commits whose manifest has the observed values.
func (f *Follower) firstCommitMatching(ctx context.Context, commits []Commit, observed observation) (_ Commit, found bool, err error) {
	for _, commit := range commits {
		objects, err := f.manifestsAt(ctx, commit)
		if err != nil {
			return Commit{}, false, err
		}
		if slices.ContainsFunc(objects[observed.edit.ref].objects, observed.matchesManifest) {
			return commit, true, nil
		}
	}
	return Commit{}, false, nil
}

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
		if wasAtBase && !commit.AfterBase {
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

// revertOf finds the later commit that reverts an edit, unless the last commit has changed the fields again.
func (f *Follower) revertOf(ctx context.Context, atBase observation) (_ Commit, found bool, err error) {
	if len(f.history.Later) == 0 {
		return Commit{}, false, nil
	}
	h, err := f.historyOf(ctx, atBase.edit)
	if err != nil || len(h.Later) == 0 {
		return Commit{}, false, err
	}

	later := h.Later
	if _, found, err := f.firstCommitMatching(ctx, later[len(later)-1:], atBase); !found {
		return Commit{}, false, err
	}
	return f.firstCommitMatching(ctx, later, atBase)
}

func (f *Follower) firstCommitWithout(ctx context.Context, commits []Commit, ref model.Reference) (_ Commit, found bool, err error) {
	for _, commit := range commits {
		objects, err := f.manifestsAt(ctx, commit)
		if err != nil {
			return Commit{}, false, err
		}
		if objects[ref].absent {
			return commit, true, nil
		}
	}
	return Commit{}, false, nil
}

// manifestsAt renders a commit by comparing the work tree with it as the base, and caches the result. A
// commit that fails to render is no error, since the delivery tool may still have applied it.
func (f *Follower) manifestsAt(ctx context.Context, commit Commit) (commitObjects, error) {
	if objects, known := f.manifestsByCommit[commit.ID]; known {
		return objects, nil
	}
	change, err := f.history.Compare(ctx, commit.ID)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if errors.Is(err, ErrOutOfTime) {
		return nil, err
	}

	objects := commitObjects{}
	if err == nil {
		for _, ref := range f.plan.references() {
			inBase := f.manifestsInBase(change, ref)
			if len(inBase.objects) > 0 || !hiddenInBase(change, ref) {
				objects[ref] = inBase
			}
		}
	}
	f.manifestsByCommit[commit.ID] = objects
	return objects, nil
}

// hiddenInBase reports whether the base could not fully render the unit that now delivers an object.
func hiddenInBase(change *pipeline.Change, ref model.Reference) bool {
	for _, scope := range change.Scopes {
		outcome := scope.Outcome(ref)
		if outcome != nil && slices.ContainsFunc(outcome.RenderedInHead, baseMayHidePools) {
			return true
		}
	}
	return false
}

func baseMayHidePools(m target.DeliveredObject) bool {
	return m.Unit.OtherSide != nil && target.MayHidePools(m.Unit.OtherSide.Unit)
}

func (f *Follower) manifestsInBase(change *pipeline.Change, ref model.Reference) manifestsAtCommit {
	var inBase manifestsAtCommit
	for _, scope := range change.Scopes {
		outcome := scope.Outcome(ref)
		if outcome == nil {
			continue
		}
		if len(outcome.Old) == 0 {
			inBase.absent = inBase.absent || slices.ContainsFunc(outcome.Desired, scope.Reports)
			continue
		}
		if !scope.Reports(outcome.Old[0]) {
			continue
		}
		if o := normalized(outcome.Old[0], f.schemas); o != nil {
			inBase.objects = append(inBase.objects, o)
		}
	}
	return inBase
}
