package pools

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// rolloutPlan returns the stage of the pool's rollout and the work that remains, for the health
// assessment.
func (p *Pool) rolloutPlan() health.Plan {
	plan := health.Plan{
		Stage:    p.stage(),
		Replaced: max(p.outdatedCount()-p.comparison.updatingInPlace, 0),
		InPlace:  p.comparison.updatingInPlace,
		Waits:    lists.Map(p.WaitingFor, p.holdFor),
	}
	if p.pendingTopologyUpgrade != nil {
		plan.Version = p.pendingTopologyUpgrade.To
	}

	plan.Scheduled, plan.ScheduledBy = p.scheduledRollout()
	return plan
}

func (p *Pool) stage() health.Stage {
	if !p.comparison.countedAllOutdated {
		return health.StageUnknown
	}

	switch state := p.progressState(); {
	case state == Waiting:
		return health.Held
	case state == WillRoll:
		return health.AboutToBegin
	case state != RollingOut:
		return health.NoRollout
	case !p.comparison.sawAllMachineObjects:
		return health.StageUnknown // a Machine that the input lacks may block it
	case p.comparison.providerIsUpdating:
		return health.ByProvider
	}
	return health.Running
}

// scheduledRollout finds a rollout that the spec requests for later.
func (p *Pool) scheduledRollout() (at time.Time, field string) {
	for _, path := range [][]string{{"spec", "rollout", "after"}, {"spec", "rolloutAfter"}} {
		if t := p.Object.Get(path...).Time(); !p.timer.Reached(t) {
			return t, strings.Join(path, ".")
		}
	}
	return time.Time{}, ""
}
