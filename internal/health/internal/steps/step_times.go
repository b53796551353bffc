package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// clockSkew is how much earlier than its step a status may be dated, and still belong to it.
const clockSkew = 2 * time.Minute

// stepTimes collects the timestamps that decide whether one step, such as creating an instance, is
// overdue. One timestamp is not enough, because retries renew lastTransitionTime. An instance is overdue:
//
//	15 minutes after lastProgressAt  if the provider merely waits
//	2 minutes after faultedAt        if it reports an error
//	30 minutes after lastSuccessAt   if each retry renews the time of that error
//	2 hours after lastSuccessAt      if it keeps changing its reason for waiting
//	2 hours after oldestWaitAt       if one condition waits while another keeps succeeding
type stepTimes struct {
	// startedAt is when the previous step was done.
	startedAt time.Time
	// lastSuccessAt is when the step began, or a part of it last succeeded.
	lastSuccessAt time.Time
	// lastProgressAt also counts a condition that began to wait for something else.
	lastProgressAt time.Time
	// oldestWaitAt is the start of the provider's oldest unmet condition, or zero.
	oldestWaitAt time.Time

	// faultedAt is the start of the oldest reported failure, if hasFault.
	faultedAt time.Time
	hasFault  bool
	// routineReasons are errors of a normal boot. They are ignored when a summary condition repeats them.
	routineReasons []string
}

func newStepTimes(start time.Time) stepTimes {
	return stepTimes{startedAt: start, lastSuccessAt: start, lastProgressAt: start}
}

// observe adds the times of an object, and of the given conditions of it. Each condition is a failure,
// a wait or a success.
func (times *stepTimes) observe(o *tree.Object, list conditions.List) {
	times.startedAt = timestamps.Latest(times.startedAt, o.DeletedAt)
	times.lastSuccessAt = timestamps.Latest(times.lastSuccessAt, o.CreatedAt, o.DeletedAt, o.WatchSawProgressAt)

	for _, c := range list {
		switch {
		case conditions.IsFailure(c) && !slices.Contains(times.routineReasons, c.Reason):
			times.hasFault = true
			times.faultedAt = timestamps.Earliest(times.faultedAt, c.Changed)
		case conditions.IsAbnormal(c): // abnormal, but only waiting
			times.lastProgressAt = timestamps.Latest(times.lastProgressAt, c.Changed)
			if c.Role() == conditions.ProviderDefined {
				times.oldestWaitAt = timestamps.Earliest(times.oldestWaitAt, c.Changed)
			}
		case c.Role() != conditions.Setting: // healthy, and not a mere setting such as Paused
			times.lastSuccessAt = timestamps.Latest(times.lastSuccessAt, c.Changed)
		}
	}

	if c, failed := conditions.RetriedError(o.Object); failed && !provider.IsRoutineError(c.Reason) {
		times.hasFault = true
	}
	times.lastProgressAt = timestamps.Latest(times.lastProgressAt, times.lastSuccessAt)
}

func (times *stepTimes) observeSubtree(o *tree.Object) {
	for _, part := range o.Subtree() {
		times.observe(part, part.Conditions())
	}
}

// limit makes the step overdue after ifWaiting without progress, or after ifFailing with a failure.
func (times *stepTimes) limit(ifWaiting time.Duration, ifFailing limits.Limit) timeLimit {
	return func(in *Input, _ Unmet) timing {
		if times.hasFault {
			return times.evaluateFailing(in.Clock, ifWaiting, ifFailing)
		}
		return times.evaluateWaiting(in.Clock, ifWaiting)
	}
}

func (times *stepTimes) evaluateFailing(clock limits.Clock, limit time.Duration, faultLimit limits.Limit) timing {
	if since := timestamps.Latest(times.startedAt, times.faultedAt); clock.IsOverdue(since, faultLimit.Duration()) {
		return timing{state: Overdue, since: since}
	}
	if since, overdue := times.oldestWait(clock, limit); overdue {
		return timing{state: Overdue, since: since}
	}
	if clock.IsOverdue(times.lastSuccessAt, max(limit, limits.RenewedFault.Duration())) {
		return timing{state: Overdue, since: times.lastSuccessAt}
	}
	return timing{state: WithinLimit, since: times.lastSuccessAt}
}

func (times *stepTimes) evaluateWaiting(clock limits.Clock, limit time.Duration) timing {
	if clock.IsOverdue(times.lastProgressAt, limit) {
		return timing{state: Overdue, since: times.lastProgressAt}
	}
	if since, overdue := times.oldestWait(clock, limit); overdue {
		return timing{state: Overdue, since: since}
	}
	if clock.IsOverdue(times.lastSuccessAt, limitDespiteRetries(limit)) {
		return timing{state: Overdue, since: times.lastSuccessAt}
	}
	return timing{state: WithinLimit, since: times.lastSuccessAt}
}

// oldestWait evaluates the provider's condition that has waited longest during this step.
func (times *stepTimes) oldestWait(clock limits.Clock, limit time.Duration) (since time.Time, overdue bool) {
	if times.oldestWaitAt.IsZero() {
		return time.Time{}, false
	}
	since = timestamps.Latest(times.startedAt, times.oldestWaitAt)
	return since, clock.IsOverdue(since, limitDespiteRetries(limit))
}

func limitDespiteRetries(limit time.Duration) time.Duration {
	return max(limit, limits.ChangingWait.Duration())
}

// lastSuccess returns when a condition of the objects last became healthy.
func lastSuccess(objects []*tree.Object) time.Time {
	var times stepTimes
	for _, o := range objects {
		times.observe(o, o.Conditions())
	}
	return times.lastSuccessAt
}
