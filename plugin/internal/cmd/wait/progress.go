package wait

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// minHealthyTime is how long a pool must be Healthy before later scaling is ignored. A topology's pool
// can show its new size a moment after its Cluster does.
const minHealthyTime = time.Second

// decision is what the command does after a poll.
type decision int

const (
	pollLater decision = iota
	// confirmSuccess means that one poll found everything done. A second must agree, because a poll
	// lists each kind at a different time, and may see a pool from before its owner's latest edit.
	confirmSuccess
	// confirmFailure means that a poll with stale data found a lasting failure, which may be over.
	confirmFailure
	succeeded
	failed
	changeRolledBack
)

// progress decides from successive polls when `wait` stops. One poll is not enough: a success must be
// confirmed, and a failure must last for a grace period.
type progress struct {
	// keepWaiting is --keep-waiting, with which only success or the timeout ends the command.
	keepWaiting  bool
	lastDecision decision

	healthyPeriods map[pool.ID]*healthyPeriod
	// failures are the pools that failed in the latest poll.
	failures []failure
	// failingBeforeChange holds pools that were failing without the change, until they recover.
	failingBeforeChange map[pool.ID]poolStatus

	// The remaining fields are only for successText.
	seenPools map[pool.ID]bool
	// updatedByChange says, for each pool that the change keeps, whether its machines got the change.
	updatedByChange map[pool.ID]bool
	successRemarks  []string
}

// healthyPeriod is a period in which a pool was Healthy with the same spec.
type healthyPeriod struct {
	spec         string
	since, until time.Time
}

// decide records a poll and returns what to do next. It may mark pools of the poll as done.
func (p *progress) decide(r *pollResult) decision {
	if p.seenPools == nil {
		p.seenPools = map[pool.ID]bool{}
		p.healthyPeriods = map[pool.ID]*healthyPeriod{}
		p.updatedByChange = map[pool.ID]bool{}
		p.failingBeforeChange = map[pool.ID]poolStatus{}
	}
	if r.isUsable() {
		for i := range r.pools {
			p.trackRepair(r.pools[i])
			p.rememberForSuccessText(r.pools[i])
			p.trackHealth(&r.pools[i], r)
		}
	}
	p.trackFailures(r)

	p.lastDecision = p.nextStep(r)
	return p.lastDecision
}

func (p *progress) nextStep(r *pollResult) decision {
	switch {
	case r.isDone() && p.lastDecision == confirmSuccess:
		return succeeded
	case r.isDone():
		return confirmSuccess
	case p.keepWaiting:
		return pollLater
	case len(r.rolledBack) > 0:
		return changeRolledBack
	case len(p.expiredFailures(r.at)) == 0:
		return pollLater
	case r.stale:
		return confirmFailure
	default:
		return failed
	}
}

// trackHealth keeps a pool done once it has been Healthy since its last edit, because the pools of a
// busy fleet are never all Healthy at the same time:
//
//	10:00  Pool a finishes its rollout, while pool b still rolls.
//	10:05  The autoscaler adds a machine to a, which becomes Progressing.
//	10:06  b finishes. The command succeeds without waiting for a again.
func (p *progress) trackHealth(s *poolStatus, r *pollResult) {
	last := p.healthyPeriods[s.ID]
	switch {
	case s.waitState == healthy && r.stale:
		// Record nothing: a stale pool may predate an edit that its owner already shows.
	case s.waitState == healthy && (last == nil || last.spec != s.specFingerprint):
		p.healthyPeriods[s.ID] = &healthyPeriod{spec: s.specFingerprint, since: r.at, until: r.at}
	case s.waitState == healthy:
		last.until = r.at
	case last != nil && last.keepsPoolDone(s): // The pool is only scaling or being repaired.
		s.waitState = healthy
	default:
		delete(p.healthyPeriods, s.ID)
	}
}

// keepsPoolDone reports whether a pool that is no longer Healthy still counts as done.
func (period *healthyPeriod) keepsPoolDone(s *poolStatus) bool {
	editIsOnItsWay := s.delay.Stage != propagation.Arrived
	ownerEdited := editIsOnItsWay && s.delay.Object != s.Kind+"/"+s.Name // For example, its Cluster.
	if period.spec != s.specFingerprint || ownerEdited || s.Rolling {
		return false
	}
	if s.Health == health.Deleting || s.Health == health.Suspended {
		return false
	}
	if s.autoscaled {
		return true // Even a failure may be that of a machine which the autoscaler has added.
	}
	return !s.Failing() && period.until.Sub(period.since) >= minHealthyTime
}
