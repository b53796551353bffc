package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
)

// observation is an unfinished step that a detector has seen, with the time that it may take. Whether
// it is overdue is not decided yet.
type observation struct {
	unmet Unmet
	limit time.Duration
	// searchPoolForCause is true if the step's condition may only repeat what another object reports.
	searchPoolForCause bool
}

// applyLimit compares an observation with the clock. Only an overdue step is worth the search for its cause.
func applyLimit(in *Input, observed observation) Unmet {
	unmet := observed.unmet.overdueAfter(in.Clock, observed.limit)
	if !unmet.IsOverdue() || !observed.searchPoolForCause {
		return unmet
	}

	unmet.Causes = poolCauses(in, unmet)
	noReasonGiven := len(unmet.Causes) > 0 && unmet.Causes[0].Significance == chain.ReportsNothing
	if unmet.ReportAs == Unhealthy && noReasonGiven {
		unmet.ReportAs = Stalled
	}
	return unmet
}

// overdueAfter returns the step as Overdue if the limit has passed since it began or last made progress.
// Until then, it keeps its state. For a step whose retries reset its times, see stepTimes.
func (u Unmet) overdueAfter(clock limits.Clock, limit time.Duration) Unmet {
	if clock.IsOverdue(u.Since, limit) {
		u.State = Overdue
	}
	return u
}

// hiddenUntilOverdue returns a step that is reported only once it is overdue.
func (u Unmet) hiddenUntilOverdue() Unmet {
	if u.State == BlockingWithinLimit {
		u.State = WithinLimit
	}
	return u
}
