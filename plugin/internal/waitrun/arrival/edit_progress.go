package arrival

import "time"

// editStatus says whether the edit of one object has reached the cluster. Each poll updates it from an
// observation, which says of each edited field whether it has the old, the new or another value.
type editStatus int

const (
	awaited editStatus = iota
	applied
	// supersededBeforeSeen edits were never seen, because a later change had already been applied.
	supersededBeforeSeen
	// appliedThenChanged edits were applied, and have lost a new value since.
	appliedThenChanged
	// rolledBack edits were applied, and undone without a commit.
	rolledBack
)

// editProgress is what the polls so far have shown of the edit of one object.
type editProgress struct {
	status editStatus
	// seen is true once a poll has found the object.
	seen bool
	// firstSeen is the first observation of the object, and lastSeen the latest since the edit arrived.
	firstSeen, lastSeen observation
	// rollbackReason explains the status rolledBack.
	rollbackReason string
	// lostAt is when the edit lost its new values without a later revision in Flux's status.
	lostAt time.Time
}

// observe records what an observation proves without the git history. The edit was committed at the
// given time.
func (p *editProgress) observe(current observation, committed time.Time) {
	if !p.seen {
		p.seen = true
		p.firstSeen = current
	}

	switch {
	case current.allFields(hasNewValue):
		p.status = applied
		p.lastSeen = current
		p.lostAt = time.Time{}
	case p.status == applied && p.lastSeen.arrivedWithoutSync(committed):
		// The new values were set by hand or predate the commit, so losing them is no rollback.
		p.status = awaited
	}
}

// wasOvertakenButNotUndone reports whether the polls have seen a later change replace the edit's values with
// others than the old ones.
func (p *editProgress) wasOvertakenButNotUndone() bool {
	if p.status == supersededBeforeSeen {
		return p.seen && p.firstSeen.allFields(hasOldValue)
	}
	return p.status == appliedThenChanged && !p.lastSeen.allFields(hasOldValue)
}
