package arrival

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// An edit that has arrived can be lost again: to a later push, which then answers for the pool, or
// to a rollback, which leaves the cluster without what git says. This file tells them apart.

// compareLost is for an object that had all of its new values, and no longer has.
func (p *pass) compareLost(ctx context.Context, now sighting) error {
	e := now.edit
	last := p.last[e]
	if slices.Equal(now.values, last.values) {
		return nil // it is decided already
	}

	undone, err := p.isRollback(ctx, now)
	if err != nil {
		return err
	}
	p.last[e] = now

	lost := now.paths(pending, neither)
	switch {
	case undone:
		p.rollBack(e, fmt.Sprintf("it no longer has the new value of %s, and no later commit in this clone has its values", lost))
	case now.scaledByProgram():
		p.outcomes[e] = superseded
		p.note("%s no longer has the new value of %s: it was scaled after the sync, so only the health is waited for", title(e.ref), lost)
	case now.lostByHand():
		p.outcomes[e] = superseded
		p.note("%s no longer has the new value of %s: it was edited by hand after the sync, so only the health is waited for", title(e.ref), lost)
	default:
		p.outcomes[e] = superseded
		p.note("%s no longer has the new value of %s: the change was applied and then overtaken, so only the health is waited for", title(e.ref), lost)
	}
	return nil
}

func (p *pass) rollBack(e *edit, why string) {
	p.outcomes[e] = rolledBack
	p.rollbacks[e] = why
}

func (p *pass) isRollback(ctx context.Context, now sighting) (bool, error) {
	restored, err := p.isRestored(ctx, now)
	if err != nil || !restored {
		return false, err
	}

	later, err := p.laterCommits(ctx, now.edit)
	if err != nil {
		return false, err
	}
	_, pushed, err := p.firstWith(ctx, later, now)
	if err != nil || pushed {
		return false, err
	}

	if toolCanRollBack(now.live) || now.lostWithoutTool(p.last[now.edit]) {
		return true, nil
	}
	return p.toolWentBack(ctx, now.edit, now.live)
}

// isRestored reports whether an object has gone back, and not on to values that may be those of a later push.
func (p *pass) isRestored(ctx context.Context, now sighting) (bool, error) {
	switch {
	case now.scaledByProgram():
		return false, nil
	case now.all(pending):
		return true, nil
	case now.lostOnlySize(): // sizes recur, and any pool may be scaled at any time
		return false, nil
	case now.restoredWithoutTool(p.last[now.edit]):
		return true, nil
	}
	_, inEarlier, err := p.firstWith(ctx, slices.Concat(p.history.Earlier, p.history.SameFiles), now)
	return inEarlier, err
}

// compareVanished is for an added object that has arrived, and is gone again.
func (p *pass) compareVanished(ctx context.Context, e *edit) error {
	last := p.last[e]

	// An object from before the commit may have been deleted by an earlier one.
	if last.predates(p.history.Head.Time) {
		p.outcomes[e] = awaited
		return nil
	}

	// Without a base every object counts as added, so any later push that prunes one would be a rollback.
	if p.plan.withoutBase && !toolCanRollBack(last.live) {
		p.outcomes[e] = awaited
		return nil
	}

	later, err := p.laterCommits(ctx, e)
	if err != nil {
		return err
	}
	_, pushed, err := p.firstWithout(ctx, later, e.ref)
	if err != nil {
		return err
	}

	undone := !pushed
	if undone && !toolCanRollBack(last.live) {
		undone, err = p.toolWentBack(ctx, e, last.live)
	}
	switch {
	case err != nil:
		return err
	case !undone:
		p.outcomes[e] = awaited
	default:
		p.rollBack(e, "it was created and is gone again, and no later commit in this clone deletes it")
	}
	return nil
}

// laterCommits looks at the clone again, which may have been fetched since the start.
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

func toolCanRollBack(live *model.Object) bool {
	return slices.ContainsFunc(ownership.Managers(live), func(m ownership.Manager) bool {
		return m.Role == ownership.Applier && m.CanRollBack()
	})
}

// lostByHand reports whether a person wrote a field that lacks its new value.
func (s sighting) lostByHand() bool {
	for i, f := range s.edit.fields {
		if s.states[i] != arrived && f.setByHand(s.live) {
			return true
		}
	}
	return false
}

// lostWithoutTool reports whether somebody other than the delivery tool has taken a new value away
// since an earlier sighting.
func (s sighting) lostWithoutTool(last sighting) bool {
	for i, f := range s.edit.fields {
		if s.states[i] != arrived && !f.delivered(s.live, last.live) {
			return true
		}
	}
	return false
}

// restoredWithoutTool reports whether such a writer gave a field other than the replicas its old value.
func (s sighting) restoredWithoutTool(last sighting) bool {
	for i, f := range s.edit.fields {
		if s.states[i] == pending && !f.isSize() && !f.delivered(s.live, last.live) {
			return true
		}
	}
	return false
}

// scaledByProgram reports whether only replicas lack their new value, and a program other than the
// delivery tool wrote them. That is an autoscaler, even if the manifests do not mention it.
func (s sighting) scaledByProgram() bool {
	if !s.lostOnlySize() {
		return false
	}

	for _, manager := range ownership.Managers(s.live) {
		if manager.Role == ownership.Applier || manager.CanRollBack() {
			continue
		}
		for i, f := range s.edit.fields {
			owned, _ := f.descend(manager.Fields, s.live)
			if s.states[i] != arrived && owned.Owned() {
				return true
			}
		}
	}
	return false
}

// lostOnlySize reports whether every field but the replicas has its new value.
func (s sighting) lostOnlySize() bool {
	for i, f := range s.edit.fields {
		if s.states[i] != arrived && !f.isSize() {
			return false
		}
	}
	return true
}

// arrivedWithoutSync reports whether the new values are not the delivery tool's answer to the
// commit: a person wrote them, or they are older than it.
func (s sighting) arrivedWithoutSync(committed time.Time) bool {
	return s.arrivedByHand() || s.unchangedSince(committed.Add(-clockSkew))
}

// arrivedByHand reports whether a person wrote one of the new values.
func (s sighting) arrivedByHand() bool {
	return s.all(arrived) && slices.ContainsFunc(s.edit.fields, func(f field) bool { return f.setByHand(s.live) })
}
