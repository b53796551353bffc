package pools

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// plan is what the comparison says about the pool's rollout.
func (p *Pool) plan() health.Plan {
	plan := health.Plan{
		Stage:    p.stage(),
		Replaced: max(p.old()-p.updated, 0),
		InPlace:  p.updated,
		Waits:    lists.Map(p.WaitingFor, p.hold),
	}
	if p.pending != nil {
		plan.Version = p.pending.To
	}

	plan.Scheduled, plan.ScheduledBy = p.scheduledRollout()
	return plan
}

func (p *Pool) stage() health.Stage {
	if !p.counted {
		return health.StageUnknown
	}

	switch state := p.moving(); {
	case state == Waiting:
		return health.Held
	case state == WillRoll:
		return health.AboutToBegin
	case state != RollingOut:
		return health.NoRollout
	case !p.seen:
		return health.StageUnknown // a Machine that the input lacks may block it
	case p.behind:
		return health.ByProvider
	}
	return health.Running
}

// scheduledRollout finds a rollout that the spec requests for later.
func (p *Pool) scheduledRollout() (at time.Time, field string) {
	for _, path := range [][]string{{"spec", "rollout", "after"}, {"spec", "rolloutAfter"}} {
		if t := p.Object.Get(path...).Time(); !p.now.Reached(t) {
			return t, strings.Join(path, ".")
		}
	}
	return time.Time{}, ""
}
