package arrival

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ErrOutOfTime is what History.Compare returns once no time is left for the search.
var ErrOutOfTime = errors.New("the time ran out during the search of the git history")

// History has the git commits around the change that the user waits for. If a live object has values that the
// change does not explain, they show whether the cluster is behind or ahead. The zero value has no commits.
//
//	A --- B --- C --- D --- E
//	      base        Head
//
// The change is everything after the base, up to Head. Earlier is C, B, A, and C has IsPartOfChange set.
// Later is E.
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
	// BeforeInput is the commit before the earlier ones, if none of the user's manifests existed then.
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
	// IsPartOfChange is true for an earlier commit that is a part of the change.
	IsPartOfChange bool
}

// historyOf returns the history that applies to an edit, which is what the change does to one object. If the
// edit is only in the work tree, neither Head nor a later commit has it, so those are left out.
func (f *Follower) historyOf(ctx context.Context, e *edit) (History, error) {
	h := f.history
	if !h.Dirty {
		return h, nil
	}
	objects, err := f.manifestsAt(ctx, h.Head)
	if err != nil {
		return History{}, err
	}

	if isCommitted := objects.haveNewValuesOf(e); !isCommitted {
		h.Head = Commit{}
		h.Later = nil
	}
	return h, nil
}

// firstCommitMatching finds the first of the commits whose manifest gives the edited fields the values that
// were observed in the live object.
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

// revertOf explains a live object that has the values from before an edit. It finds the later commit that
// reverts the edit, unless the newest commit has changed the fields again.
func (f *Follower) revertOf(ctx context.Context, withOldValues observation) (_ Commit, found bool, err error) {
	if len(f.history.Later) == 0 {
		return Commit{}, false, nil
	}
	h, err := f.historyOf(ctx, withOldValues.edit)
	if err != nil || len(h.Later) == 0 {
		return Commit{}, false, err
	}

	later := h.Later
	newest := later[len(later)-1:]
	if _, stillReverted, err := f.firstCommitMatching(ctx, newest, withOldValues); !stillReverted {
		return Commit{}, false, err
	}
	return f.firstCommitMatching(ctx, later, withOldValues)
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

// resolveDefaults decides the fields in state maybeDefault. Suppose that the change removes "maxSurge: 3", and
// the live object has maxSurge 1:
//
//   - If an earlier commit has 1, the cluster may still be at that commit. The field then has neither its old
//     nor its new value, but a third one.
//   - Otherwise 1 is taken to be the default, so the change has arrived.
func (f *Follower) resolveDefaults(ctx context.Context, current observation) (observation, error) {
	if !current.anyField(maybeDefault) {
		return current, nil
	}

	candidates := slices.Concat(f.history.Earlier, f.history.SameFiles)
	if progress := f.progressOf(current.edit); progress.seen && progress.firstSeen.allFields(hasOldValue) {
		// The cluster was seen at the base revision, so older commits cannot explain the value.
		candidates = lists.Filter(candidates, func(c Commit) bool { return c.IsPartOfChange })
	}
	_, inEarlier, err := f.firstCommitMatching(ctx, candidates, current)
	if inEarlier {
		return current.withPossibleDefaultsAs(hasThirdValue), nil
	}
	return current.withPossibleDefaultsAs(hasNewValue), err
}
