package arrival

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// An edit that has arrived in the cluster can be lost again:
//
//	10:00  Helm gives a pool the new image, and a poll sees it.
//	10:05  The pool has the old image again.
//
// If a later commit restores that image, the change was overtaken, and wait goes on. If none does, Helm has
// rolled the release back. The cluster then differs from git, so a healthy pool is no success. This file
// tells the two apart. "The tool" is what delivers the object, such as Flux, Argo CD or Helm.

// handleLostValues handles an object that had all of its new values, and no longer has.
func (p *poll) handleLostValues(ctx context.Context, current observation) error {
	e := current.edit
	progress := p.follower.progressOf(e)
	last := progress.lastSeen
	if current.hasSameValuesAs(last) {
		return nil // an earlier poll has already classified these values
	}

	wasRolledBack, err := p.isRollback(ctx, current)
	if err != nil {
		return err
	}
	progress.lastSeen = current

	lost := current.describeFields(hasOldValue, hasThirdValue) // a third value is neither the old nor the new one
	switch {
	case wasRolledBack:
		p.markRolledBack(e, fmt.Sprintf("the object no longer has the new value of %s, and its current values match no later commit in this clone", lost))
	case current.scaledByAutoscaler():
		progress.status = appliedThenChanged
		p.note("%s no longer has the new value of %s, because it was scaled after the sync; wait now waits only for healthy pools", displayName(e.ref), lost)
	case current.overwrittenByHand():
		progress.status = appliedThenChanged
		p.note("%s no longer has the new value of %s, because it was edited by hand after the sync; wait now waits only for healthy pools", displayName(e.ref), lost)
	default:
		progress.status = appliedThenChanged
		p.note("%s no longer has the new value of %s, because the change was applied and then overtaken by a later change; wait now waits only for healthy pools", displayName(e.ref), lost)
	}
	return nil
}

func (p *poll) markRolledBack(e *edit, why string) {
	progress := p.follower.progressOf(e)
	progress.status = rolledBack
	progress.rollbackReason = why
}

// isRollback reports whether the object got earlier values back without a later commit that has them.
func (p *poll) isRollback(ctx context.Context, current observation) (bool, error) {
	restored, err := p.hasEarlierValues(ctx, current)
	if err != nil || !restored {
		return false, err
	}

	later, err := p.follower.laterCommits(ctx, current.edit)
	if err != nil {
		return false, err
	}
	_, inLaterCommit, err := p.follower.firstCommitMatching(ctx, later, current)
	if err != nil || inLaterCommit {
		return false, err
	}

	// Helm or a person can undo a change without a commit. Any other tool may have applied a revert that this
	// clone lacks, so its status is checked for a later revision.
	last := p.follower.progressOf(current.edit).lastSeen
	if toolKeepsReleases(current.live) || current.overwrittenOutsideSync(last) {
		return true, nil
	}
	return p.showsNoLaterRevision(ctx, current.edit, current.live)
}

// hasEarlierValues reports whether an object has gone back, instead of on to values that may come from
// a later push.
func (p *poll) hasEarlierValues(ctx context.Context, current observation) (bool, error) {
	switch {
	case current.scaledByAutoscaler():
		return false, nil
	case current.allFields(hasOldValue):
		return true, nil
	case current.differsOnlyInReplicas(): // any pool may be scaled to an earlier size at any time
		return false, nil
	case current.revertedOutsideSync(p.follower.progressOf(current.edit).lastSeen):
		return true, nil // somebody other than the tool has put an old value back
	}

	// Look for the values in the preceding commits, and in the last ones that touched the change's files.
	candidates := slices.Concat(p.follower.history.Earlier, p.follower.history.SameFiles)
	_, inEarlier, err := p.follower.firstCommitMatching(ctx, candidates, current)
	return inEarlier, err
}

// handleVanishedObject handles an object that the commit adds, that a poll has seen, and that is gone again.
// Unless that is a rollback, the object is awaited once more.
func (p *poll) handleVanishedObject(ctx context.Context, e *edit) error {
	wasRolledBack, err := p.isCreationRolledBack(ctx, e)
	switch {
	case err != nil:
		return err
	case wasRolledBack:
		p.markRolledBack(e, "the object was created and then deleted, although no later commit in this clone deletes it")
	default:
		p.follower.progressOf(e).status = awaited
	}
	return nil
}

func (p *poll) isCreationRolledBack(ctx context.Context, e *edit) (bool, error) {
	last := p.follower.progressOf(e).lastSeen
	if last.notAppliedSince(p.commitTime()) {
		return false, nil // the poll saw an older object of that name, which an earlier commit may have deleted
	}

	later, err := p.follower.laterCommits(ctx, e)
	if err != nil {
		return false, err
	}
	_, deletedByLaterCommit, err := p.follower.firstCommitWithout(ctx, later, e.ref)
	if err != nil || deletedByLaterCommit {
		return false, err
	}
	if toolKeepsReleases(last.live) {
		return true, nil
	}
	return p.showsNoLaterRevision(ctx, e, last.live)
}

// laterCommits lists the commits after an edit anew, since the clone may have been fetched meanwhile.
func (f *Follower) laterCommits(ctx context.Context, e *edit) ([]Commit, error) {
	if f.history.FindLater != nil {
		f.history.Later = f.history.FindLater(ctx)
	}
	if len(f.history.Later) == 0 {
		return nil, nil
	}

	h, err := f.historyOf(ctx, e)
	return h.Later, err
}

// toolKeepsReleases reports whether the object's delivery tool keeps earlier releases, as Helm does.
func toolKeepsReleases(live *model.Object) bool {
	return slices.ContainsFunc(ownership.Managers(live), func(m ownership.Manager) bool {
		return m.Role == ownership.Applier && m.CanRollBack()
	})
}
