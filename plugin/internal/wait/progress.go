package wait

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
)

// failureTime is how long a pool must fail without progress before the command does.
// Controllers take a moment to clear the conditions that an edit repairs.
const failureTime = 30 * time.Second

type verdict int

const (
	waiting verdict = iota
	// confirming means that one reading found everything done. Its lists are from different
	// moments, so it can show an owner that has passed an edit on, and a pool from just before.
	confirming
	succeeded
	failed
)

// progress decides from successive readings when to stop.
type progress struct {
	keepWaiting bool
	last        verdict
	// seen are all pools that any reading had.
	seen    map[pool.ID]bool
	failing []failure
}

// failure is a pool that has failed in the same way since some time.
type failure struct {
	status
	since time.Time
}

func (p *progress) take(r *reading) verdict {
	if p.seen == nil {
		p.seen = map[pool.ID]bool{}
	}
	for _, s := range r.pools {
		p.seen[s.ID] = true
	}
	p.trackFailures(r)
	switch {
	case r.done() && p.last == confirming:
		p.last = succeeded
	case r.done():
		p.last = confirming
	case !p.keepWaiting && len(p.lasting(r.at)) > 0:
		p.last = failed
	default:
		p.last = waiting
	}
	return p.last
}

func (p *progress) trackFailures(r *reading) {
	before := map[pool.ID]failure{}
	for _, f := range p.failing {
		before[f.ID] = f
	}
	p.failing = nil
	for _, s := range r.failures() {
		f := failure{s, r.at}
		if old, ok := before[s.ID]; ok && old.generation == s.generation && old.machines() == s.machines() {
			f.since = old.since
		}
		p.failing = append(p.failing, f)
	}
}

// lasting are the failures that end the command.
func (p *progress) lasting(now time.Time) []status {
	var out []status
	for _, f := range p.failing {
		if now.Sub(f.since) >= failureTime {
			out = append(out, f.status)
		}
	}
	return out
}
