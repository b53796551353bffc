package pool

import "maps"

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
		if c.Progressed() || c.Before.State != c.Now.State || !c.Before.Rollout.equal(c.Now.Rollout) {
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
	if c.Now == nil {
		return c.Before
	}
	return c.Now
}

// Progressed reports whether the pool was created or deleted, or its health, counts or cause changed.
func (c Change) Progressed() bool {
	a, b := c.Before, c.Now
	return a == nil || b == nil ||
		a.Health != b.Health ||
		a.WaitingFor != b.WaitingFor ||
		!sameCount(a.Desired, b.Desired) ||
		!sameCount(a.UpToDate, b.UpToDate) ||
		!sameCount(a.Available, b.Available) ||
		!SameCause(a.Cause, b.Cause)
}

// SameCause compares two causes without their messages, which can differ in every poll, for example by
// a duration.
func SameCause(a, b *Cause) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Object == b.Object && a.Reason == b.Reason
}

func sameCount(a, b *int) bool {
	if a == nil || b == nil {
		return a == b
	}
	return *a == *b
}

func (r Rollout) equal(other Rollout) bool {
	if r.SecretState != other.SecretState {
		return false
	}
	return r.Machines == other.Machines && r.Blocked == other.Blocked && r.Payload == other.Payload && maps.Equal(r.Secrets, other.Secrets)
}
