package pool

import "maps"

// Change is a pool at two moments. Before is nil for a new pool, and Now for one that is gone.
type Change struct{ Before, Now *Status }

// Diff lists the pools that are new or changed, in their order, and then those that are
// gone. It needs every pool of both moments: filter its result, not its input.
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

// Latest is the pool as it is, or as it was last.
func (c Change) Latest() *Status {
	if c.Now == nil {
		return c.Before
	}
	return c.Now
}

// Progressed reports whether the pool came or went, or its health, counts or cause differ.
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

// SameCause ignores the message, which can differ at every look, for example by a duration.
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
