package arrival

import (
	"context"
	"fmt"
	"slices"
	"time"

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

// compareLostValues handles an object that had all of its new values, and no longer has.
func (p *poll) compareLostValues(ctx context.Context, current observation) error {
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

	lost := current.describeFields(hasOldValue, hasOtherValue)
	switch {
	case wasRolledBack:
		p.markRolledBack(e, fmt.Sprintf("the object no longer has the new value of %s, and its current values match no later commit in this clone", lost))
	case current.scaledByAutoscaler():
		progress.status = appliedThenChanged
		p.note("%s no longer has the new value of %s, because it was scaled after the sync; wait now waits only for healthy pools", displayName(e.ref), lost)
	case current.lostByHand():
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

	// Helm or a person can undo a change without a commit. For other tools, their status must show the
	// rollback.
	if toolCanRollBack(current.live) || current.lostWithoutTool(p.follower.progressOf(current.edit).lastSeen) {
		return true, nil
	}
	return p.toolRolledBack(ctx, current.edit, current.live)
}

// hasEarlierValues reports whether an object has gone back, instead of on to values that may come from
// a later push.
func (p *poll) hasEarlierValues(ctx context.Context, current observation) (bool, error) {
	switch {
	case current.scaledByAutoscaler():
		return false, nil
	case current.allFields(hasOldValue):
		return true, nil
	case current.lostOnlyReplicas(): // any pool may be scaled to an earlier size at any time
		return false, nil
	case current.restoredWithoutTool(p.follower.progressOf(current.edit).lastSeen):
		return true, nil
	}
	_, inEarlier, err := p.follower.firstCommitMatching(ctx, slices.Concat(p.follower.history.Earlier, p.follower.history.SameFiles), current)
	return inEarlier, err
}

// compareVanished handles a created object that had arrived, and is gone again.
func (p *poll) compareVanished(ctx context.Context, e *edit) error {
	progress := p.follower.progressOf(e)
	last := progress.lastSeen

	// An object that existed before the commit may have been deleted by an earlier commit.
	if last.predates(p.follower.history.Head.Time) {
		progress.status = awaited
		return nil
	}

	// Without a base every object counts as created, so any later push that prunes one would look like
	// a rollback.
	if p.follower.plan.withoutBase && !toolCanRollBack(last.live) {
		progress.status = awaited
		return nil
	}

	later, err := p.follower.laterCommits(ctx, e)
	if err != nil {
		return err
	}
	_, deletedByLaterCommit, err := p.follower.firstCommitWithout(ctx, later, e.ref)
	if err != nil {
		return err
	}

	undone := !deletedByLaterCommit
	if undone && !toolCanRollBack(last.live) {
		undone, err = p.toolRolledBack(ctx, e, last.live)
	}
	switch {
	case err != nil:
		return err
	case !undone:
		progress.status = awaited
	default:
		p.markRolledBack(e, "the object was created and then deleted, although no later commit in this clone deletes it")
	}
	return nil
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

// toolCanRollBack reports whether the object's delivery tool keeps earlier releases, as Helm does.
func toolCanRollBack(live *model.Object) bool {
	return slices.ContainsFunc(ownership.Managers(live), func(m ownership.Manager) bool {
		return m.Role == ownership.Applier && m.CanRollBack()
	})
}

// lostByHand reports whether a person wrote a field that lacks its new value.
func (obs observation) lostByHand() bool {
	for _, f := range obs.fields {
		if f.state != hasNewValue && f.setByHand(obs.live) {
			return true
		}
	}
	return false
}

// lostWithoutTool reports whether somebody other than the delivery tool has removed a new value since
// the last observation.
func (obs observation) lostWithoutTool(last observation) bool {
	for _, f := range obs.fields {
		if f.state != hasNewValue && !f.writtenByDelivery(obs.live, last.live) {
			return true
		}
	}
	return false
}

// restoredWithoutTool reports whether somebody other than the delivery tool gave a field its old value.
// Replicas do not count.
func (obs observation) restoredWithoutTool(last observation) bool {
	for _, f := range obs.fields {
		if f.state == hasOldValue && !f.isReplicas() && !f.writtenByDelivery(obs.live, last.live) {
			return true
		}
	}
	return false
}

// scaledByAutoscaler reports whether only replicas lack their new value, and a program other than the
// delivery tool wrote them. The manifests need not mention an autoscaler.
func (obs observation) scaledByAutoscaler() bool {
	if !obs.lostOnlyReplicas() {
		return false
	}

	for _, manager := range ownership.Managers(obs.live) {
		if manager.Role == ownership.Applier || manager.CanRollBack() {
			continue
		}
		for _, f := range obs.fields {
			owned, _ := f.ownershipIn(manager.Fields, obs.live)
			if f.state != hasNewValue && owned.Owned() {
				return true
			}
		}
	}
	return false
}

func (obs observation) lostOnlyReplicas() bool {
	for _, f := range obs.fields {
		if f.state != hasNewValue && !f.isReplicas() {
			return false
		}
	}
	return true
}

// arrivedWithoutSync reports whether the new values did not come from a sync of the commit: a person
// wrote them, or they are older than the commit.
func (obs observation) arrivedWithoutSync(committed time.Time) bool {
	return obs.arrivedByHand() || obs.unchangedSince(committed.Add(-clockSkew))
}

// arrivedByHand reports whether a person wrote one of the new values.
func (obs observation) arrivedByHand() bool {
	return obs.allFields(hasNewValue) && slices.ContainsFunc(obs.edit.fields, func(f field) bool { return f.setByHand(obs.live) })
}
