package pool

import (
	"cmp"
	"maps"

	"k8s.io/utils/ptr"
)

// Change is the status of a pool in two successive polls. Before is nil for a new pool, and Now is nil
// for a deleted one.
type Change struct{ Before, Now *Status }

// Diff returns the pools that are new or changed, followed by the deleted ones. Pass all pools of both
// polls and filter the result, or a filtered pool would look deleted.
func Diff(before, now []Status) []Change {
	old := make(map[ID]*Status, len(before))
	for i := range before {
		old[before[i].ID] = &before[i]
	}
	var out []Change
	for i := range now {
		c := Change{Before: old[now[i].ID], Now: &now[i]}
		delete(old, now[i].ID)
		if c.Progressed() || c.FinishedMachine() || c.Before.State != c.Now.State || !c.Before.Rollout.equal(c.Now.Rollout) {
			out = append(out, c)
		}
	}
	for i := range before {
		if gone := old[before[i].ID]; gone != nil {
			out = append(out, Change{Before: gone})
		}
	}
	return out
}

// Latest returns the current status, or the last one of a deleted pool.
func (c Change) Latest() *Status {
	return cmp.Or(c.Now, c.Before)
}

// Progressed reports whether the pool was created or deleted, or its health, counts, cause or target changed.
func (c Change) Progressed() bool {
	a, b := c.Before, c.Now
	return a == nil || b == nil ||
		a.Health != b.Health ||
		a.WaitingFor != b.WaitingFor ||
		!ptr.Equal(a.Desired, b.Desired) ||
		!ptr.Equal(a.UpToDate, b.UpToDate) ||
		!ptr.Equal(a.Available, b.Available) ||
		!SameCause(a.Cause, b.Cause) ||
		c.HasNewTarget()
}

// HasNewCause reports whether the pool has a cause that it did not have before.
func (c Change) HasNewCause() bool {
	if c.Now == nil || c.Now.Cause == nil {
		return false
	}
	return c.Before == nil || !SameCause(c.Before.Cause, c.Now.Cause)
}

// HasNewTarget reports whether an edit has given an existing pool something else to roll out.
func (c Change) HasNewTarget() bool {
	if c.Before == nil || c.Now == nil || c.Now.Rollout.Target.Text == "" {
		return false
	}

	before, now := c.Before.Rollout.Target, c.Now.Rollout.Target
	return before.Key != now.Key || before.Payload != "" && now.Payload != "" && before.Payload != now.Payload
}

// FinishedMachine reports whether a rollout has fewer outdated machines, or a pool that only scales has come
// closer to its size. It ignores the extra machine of a surge, which comes and goes.
func (c Change) FinishedMachine() bool {
	a, b := c.Before, c.Now
	switch {
	case a == nil || b == nil:
		return false
	case a.Rolling || b.Rolling:
		return isLess(b.Rollout.Outdated, a.Rollout.Outdated)
	}

	grew := isLess(a.Available, b.Available) && isLess(a.Available, b.Desired)
	shrank := isLess(b.Available, a.Available) && isLess(b.Desired, a.Available)
	return grew || shrank
}

// IsMilestone reports whether the pool was created or deleted, or got another health, cause or target.
func (c Change) IsMilestone() bool {
	return c.Before == nil || c.Now == nil || c.Before.Health != c.Now.Health || c.HasNewCause() || c.HasNewTarget()
}

// isLess reports whether count a is less than b. It is false if either is unknown.
func isLess(a, b *int) bool { return a != nil && b != nil && *a < *b }

// SameCause compares two causes without their messages, which can differ in every poll, for example by
// a duration.
func SameCause(a, b *Cause) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Object == b.Object && a.Reason == b.Reason
}

func (r Rollout) equal(other Rollout) bool {
	if r.SecretState != other.SecretState {
		return false
	}
	return r.Machines == other.Machines && r.Blocked == other.Blocked && r.Payload == other.Payload && maps.Equal(r.Secrets, other.Secrets)
}
