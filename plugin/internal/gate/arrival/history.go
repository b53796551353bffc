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

// longestLag is how long after a commit a delivery tool may still be applying the one before.
const longestLag = time.Hour

// ErrOutOfTime is what History.Compare returns once no time is left for the search.
var ErrOutOfTime = errors.New("the time ran out during the search of the git history")

// History has the commits around a change. The zero value knows none.
type History struct {
	// Head is the commit that is checked out.
	Head Commit
	// Dirty is true if the work tree differs from Head, which may then lack a part of the change.
	Dirty bool
	// Earlier are the commits before Head, and Later those after it, nearest first. With a dirty
	// work tree, Head counts as an earlier one.
	Earlier, Later []Commit
	// SameFiles are the last commits up to the base that touch the files of the change. However
	// old, they are where its fields most likely had other values.
	SameFiles []Commit
	// Empty is the commit before the earlier ones, if the repository had none of the input then.
	Empty Commit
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

// isPastLag reports whether an earlier commit is so old that no tool still applies those before
// it. The commits of the change are pushed together, whatever their dates.
func (h History) isPastLag(c Commit) bool {
	return !c.AfterBase && c.Time.Add(longestLag).Before(h.Head.Time)
}

// manifests are the followed objects as one commit has them. One that could not be rendered has no entry.
type manifests map[model.Reference]definition

// definition is what a commit says about an object. The zero value stands for one that is as in the work tree.
type definition struct {
	// objects are in their stored form.
	objects []*model.Object
	absent  bool
}

// historyOf is the history as far as it says something about an edit. One that is not committed
// has no date, and no later commit builds on it.
func (f *Follower) historyOf(ctx context.Context, e *edit) (History, error) {
	h := f.history
	if !h.Dirty {
		return h, nil
	}
	objects, err := f.manifestsAt(ctx, h.Head)
	if err != nil {
		return History{}, err
	}

	d, readable := objects[e.ref]
	differs := slices.ContainsFunc(d.objects, func(o *model.Object) bool { return !e.isIn(o) })
	if !readable || d.absent || differs {
		h.Head = Commit{}
		h.Later = nil
	}
	return h, nil
}

// firstWith finds the first of some commits whose manifest gives an object what it has now.
func (f *Follower) firstWith(ctx context.Context, commits []Commit, s sighting) (_ Commit, found bool, err error) {
	for _, commit := range commits {
		objects, err := f.manifestsAt(ctx, commit)
		if err != nil {
			return Commit{}, false, err
		}
		if slices.ContainsFunc(objects[s.edit.ref].objects, s.agreesWith) {
			return commit, true, nil
		}
	}
	return Commit{}, false, nil
}

// backlog has the earlier commits that the delivery tool may have applied after the change was
// committed, or since the first reading.
type backlog struct {
	commits []Commit
	// blindSpot says why there may be others or one cannot be read, and is "" if all are known.
	blindSpot string
}

// backlogOf goes back through the history to a commit that the cluster had reached: one that the
// first sighting shows, or that is older than any lag.
func (f *Follower) backlogOf(ctx context.Context, h History, first sighting) (backlog, error) {
	var b backlog
	wasAtBase := first.all(pending)
	for _, commit := range h.Earlier {
		if wasAtBase && !commit.AfterBase {
			return b, nil
		}
		objects, err := f.manifestsAt(ctx, commit)
		if err != nil {
			return backlog{}, err
		}

		b.commits = append(b.commits, commit)
		d, readable := objects[first.edit.ref]
		if !readable && b.blindSpot == "" {
			b.blindSpot = "the earlier commit " + short(commit) + " cannot be rendered to tell whether it has that"
		}
		wasThere := !commit.AfterBase && slices.ContainsFunc(d.objects, first.agreesWith)
		if wasThere || h.isPastLag(commit) {
			return b, nil
		}
	}

	switch {
	case wasAtBase, b.blindSpot != "":
	case h.Truncated:
		b.blindSpot = "there are too many recent commits to tell whether an earlier one has that; if a later push overtook this one, wait for that push"
	case h.Shallow:
		b.blindSpot = "the clone is too shallow to tell whether an earlier commit has that; fetch the full history"
	}
	return b, nil
}

// revertOf finds the later commit that takes an edit back, unless the last one has changed it again.
func (f *Follower) revertOf(ctx context.Context, atBase sighting) (_ Commit, found bool, err error) {
	if len(f.history.Later) == 0 {
		return Commit{}, false, nil
	}
	h, err := f.historyOf(ctx, atBase.edit)
	if err != nil || len(h.Later) == 0 {
		return Commit{}, false, err
	}

	later := h.Later
	if _, found, err := f.firstWith(ctx, later[len(later)-1:], atBase); !found {
		return Commit{}, false, err
	}
	return f.firstWith(ctx, later, atBase)
}

// firstWithout finds the first of some commits that lacks an object.
func (f *Follower) firstWithout(ctx context.Context, commits []Commit, ref model.Reference) (_ Commit, found bool, err error) {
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

// manifestsAt renders a commit once. The delivery tool may have applied one that fails here.
func (f *Follower) manifestsAt(ctx context.Context, commit Commit) (manifests, error) {
	if objects, known := f.rendered[commit.ID]; known {
		return objects, nil
	}
	change, err := f.history.Compare(ctx, commit.ID)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if errors.Is(err, ErrOutOfTime) {
		return nil, err
	}

	objects := manifests{}
	if err == nil {
		for _, ref := range f.plan.references() {
			d := f.definitionInBase(change, ref)
			if len(d.objects) > 0 || !hiddenInBase(change, ref) {
				objects[ref] = d
			}
		}
	}
	f.rendered[commit.ID] = objects
	return objects, nil
}

// hiddenInBase reports whether the unit that has an object now has a gap in the base.
func hiddenInBase(change *pipeline.Change, ref model.Reference) bool {
	for _, scope := range change.Scopes {
		outcome := scope.Outcome(ref)
		if outcome != nil && slices.ContainsFunc(outcome.Head, hadGap) {
			return true
		}
	}
	return false
}

func hadGap(m target.Member) bool { return m.Unit.Peer != nil && target.MayHidePools(m.Unit.Peer.Unit) }

func (f *Follower) definitionInBase(change *pipeline.Change, ref model.Reference) definition {
	var d definition
	for _, scope := range change.Scopes {
		outcome := scope.Outcome(ref)
		if outcome == nil {
			continue
		}
		if len(outcome.Old) == 0 {
			d.absent = d.absent || slices.ContainsFunc(outcome.Desired, scope.Reports)
			continue
		}
		if !scope.Reports(outcome.Old[0]) {
			continue
		}
		if o := stored(outcome.Old[0], f.schemas); o != nil {
			d.objects = append(d.objects, o)
		}
	}
	return d
}
