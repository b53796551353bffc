package health

import (
	"slices"
	"time"
)

// Health says in one word whether a pool is all right. The words are those of Argo CD, plus
// Stuck and Deleting.
type Health string

// The healths. decide says when each applies.
const (
	Unknown     Health = "Unknown"
	Stuck       Health = "Stuck"
	Deleting    Health = "Deleting"
	Suspended   Health = "Suspended"
	Progressing Health = "Progressing"
	Degraded    Health = "Degraded"
	Healthy     Health = "Healthy"
)

// All lists the healths, the worst first.
func All() []Health {
	return []Health{Stuck, Degraded, Unknown, Suspended, Deleting, Progressing, Healthy}
}

// Rank is the place in All.
func (h Health) Rank() int { return slices.Index(All(), h) }

// Assessment is the answer about a pool.
type Assessment struct {
	Health Health
	// Since is when the pool got its health, zero when that is not recorded.
	Since  time.Time
	Counts Counts
	// Summary gives the counts in a sentence.
	Summary string
	// WaitingFor completes "waiting for". It is empty for a Healthy pool.
	WaitingFor string
	// Unseen is true while a controller has not observed the latest edit.
	Unseen bool
	// Due is when the next limit ends, and so the answer can change although no object does.
	// It is zero when no clock runs.
	Due time.Time
	// Chain begins with the cause and leads back to the pool.
	Chain []Link
	// Also are failures beside the cause.
	Also   []Link
	Advice []string
	// Notes name the status fields that cannot be read.
	Notes []string
}

// Cause is the first link of the chain.
func (a Assessment) Cause() (Link, bool) {
	if len(a.Chain) == 0 {
		return Link{}, false
	}
	return a.Chain[0], true
}

// Counts are numbers of machines, nil when not known.
type Counts struct{ Desired, Total, UpToDate, Available *int }

// Facts are what only the caller can know of a pool.
type Facts struct {
	Counts Counts
	// Machineless is true for a pool without machines, such as a hosted control plane.
	// Converged is true if such a pool runs the version that it should.
	Machineless, Converged bool
	// Rolls is true if machines are being replaced, or will be at the next reconcile.
	Rolls bool
	// NextStep says what a controller has to do before a rollout begins or ends, "" while it runs.
	NextStep string
	// InputEdited is when an input outside the pool was edited that the controller has not
	// acted on yet, zero otherwise.
	InputEdited time.Time
	// Holds are the reasons for which the pool waits by design.
	Holds []Hold
	// Failures are blockers that the caller found, with Failure.
	Failures []Blocker
	// Edits are the changes for which the pool rolls, one line each. Attributed is true if
	// one of them is known to come from somebody's edit.
	Edits      []string
	Attributed bool
}

// signs are the observations from which the health follows.
type signs struct {
	// reported: the input has a status.
	reported bool
	// pending: first provisioning, a rollout, scaling or a deletion is not finished.
	pending bool
	// blocked: a blocker is visible, or nothing has advanced within the limits.
	blocked  bool
	deleting bool
	// held: the pool waits by design.
	held bool
	// failed: something has failed for longer than its limit.
	failed       bool
	availability availability
}

// availability says whether the wanted machines are available.
type availability int

const (
	notReported availability = iota
	available
	unavailable
)

// decide is the one place that gives a pool its health.
func decide(s signs) Health {
	switch {
	case !s.reported:
		return Unknown
	case s.pending && s.blocked:
		return Stuck
	case s.deleting:
		return Deleting
	case s.held:
		return Suspended
	case s.pending:
		return Progressing
	case s.blocked, s.failed:
		return Degraded
	case s.availability == unavailable:
		return Progressing // a machine is starting, or has not been down for long
	case s.availability == available:
		return Healthy
	}
	return Unknown
}

// Assess sets the Assessment of a diagnosed pool.
func (r *Report) Assess(facts Facts) {
	if r.Pool == nil {
		return
	}
	r.facts = facts
	r.holds = slices.Concat(facts.Holds, r.holdsAmongBlockers())
	r.obstacles = r.findObstacles()
	s := signs{
		reported:     r.reported(),
		pending:      r.pending(),
		blocked:      len(r.obstacles) > 0,
		deleting:     r.Deleting(),
		held:         len(r.holds) > 0,
		failed:       len(r.failures()) > 0,
		availability: r.availability(),
	}
	_, unseen := r.unseenEdit()
	r.Assessment = Assessment{Health: decide(s), Counts: facts.Counts, Unseen: unseen, Notes: r.unreadableFields()}
	r.explain()
	r.Assessment.Summary = r.summary()
	r.Assessment.WaitingFor = r.waitingFor()
	clear(r.conditions) // reports of a whole fleet are kept
}

// Unassessed is the report of a pool whose objects cannot be trusted.
func Unassessed() *Report {
	return &Report{Assessment: Assessment{
		Health: Unknown, Summary: "The pool cannot be read.", WaitingFor: "a pool that can be read",
	}}
}
