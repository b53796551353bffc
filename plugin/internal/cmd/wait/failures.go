package wait

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// failureGracePeriod is how long a pool may fail without progress before the command fails. Controllers
// take a moment to clear the conditions that an edit repairs.
const failureGracePeriod = 30 * time.Second

// repairGracePeriod applies instead if the change may repair the failure. A controller notices a new
// template or Secret only on its next retry, and Cluster API retries at least this often.
const repairGracePeriod = 10 * time.Minute

// inPlaceRetryPeriod is how long a node that has failed to update in place may retry. Its pool is Stuck at
// once, but a fault such as a failed image pull often clears by itself.
const inPlaceRetryPeriod = 2 * time.Minute

// failure is a pool that has been failing without progress.
type failure struct {
	poolStatus
	since       time.Time
	gracePeriod time.Duration
}

// trackFailures records since when each Stuck or Degraded pool has made no progress. `wait` fails once
// that has lasted for the pool's grace period.
//
// The awaited change may be the repair. Suppose that a pool is Stuck for lack of a template, and the
// change adds it. The pool stays Stuck until its controller retries, so it gets the longer period.
func (p *progress) trackFailures(r *pollResult) {
	before := map[pool.ID]failure{}
	for _, f := range p.failures {
		before[f.ID] = f
	}
	p.failures = nil
	for _, s := range r.failures() {
		f := failure{poolStatus: s, since: r.at, gracePeriod: failureGracePeriod}
		if s.Reason() == nodepool.InPlaceFailed && r.at.Sub(s.Since) < inPlaceRetryPeriod+failureGracePeriod {
			f.gracePeriod += inPlaceRetryPeriod
		}
		if p.mayRecover(s) {
			f.gracePeriod = repairGracePeriod
			r.notices = append(r.notices, fmt.Sprintf("%s gets %s to recover, as the change may repair it", s.ID, repairGracePeriod))
		}
		// The grace period restarts whenever the pool is edited or makes progress.
		if old, ok := before[s.ID]; ok && old.generation == s.generation && sameMachineCounts(old.poolStatus, s) {
			f.since = old.since
		}
		p.failures = append(p.failures, f)
	}
}

func (p *progress) expiredFailures(now time.Time) []poolStatus {
	var out []poolStatus
	for _, f := range p.failures {
		if now.Sub(f.since) >= f.gracePeriod {
			out = append(out, f.poolStatus)
		}
	}
	return out
}

// trackRepair remembers the pools that fail before they have the change, until they recover with it.
func (p *progress) trackRepair(s poolStatus) {
	switch {
	case s.awaitsRepair:
		p.failingBeforeChange[s.ID] = s
	case !s.Failing() && s.delay.Stage == propagation.Arrived:
		delete(p.failingBeforeChange, s.ID)
	}
}

// mayRecover reports whether a failure predates the change, which may still repair it.
func (p *progress) mayRecover(s poolStatus) bool {
	before, wasFailing := p.failingBeforeChange[s.ID]
	if !wasFailing {
		return false
	}
	editHadNoEffect := before.generation != s.generation && sameMachineCounts(before, s)
	return !editHadNoEffect
}

func sameMachineCounts(a, b poolStatus) bool {
	return feed.MachineCounts(a.Status) == feed.MachineCounts(b.Status)
}
