package nodepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/health"

// rolloutPlan returns the stage of the pool's rollout and the number of machines that it has yet to
// update.
func (p *Pool) rolloutPlan(counts health.Counts) health.Plan {
	plan := health.Plan{Stage: p.rolloutStage(), EditPending: p.WillWrite() == Yes || p.Gates.PlatformTemplate == Yes}
	if counts.Total == nil {
		return plan
	}

	// Until the workload has its new target, its counters show every machine as up to date.
	outdated := 0
	if plan.Stage == health.AboutToBegin {
		outdated = *counts.Total
	} else if counts.UpToDate != nil {
		outdated = max(*counts.Total-*counts.UpToDate, 0)
	}

	if p.UpgradeType == "InPlace" {
		plan.InPlace = outdated
	} else {
		plan.Replaced = outdated
	}
	return plan
}

func (p *Pool) rolloutStage() health.Stage {
	// A reconcile may write only the version, and leave the payload as it is.
	switchesPayload := p.WillWrite() == Yes && !p.Hashes.Deployed.Is(p.EffectiveHash)

	switch {
	case !p.ManagesMachines, p.Rolls() == No:
		return health.NoRollout
	case p.Rolls() == Unknown:
		return health.StageUnknown
	case switchesPayload && p.State != Undetermined:
		return health.AboutToBegin
	case p.onlyScales() && !conditionsShowAnyUpdate(p):
		return health.NoRollout
	case p.Rollout.Active == Yes:
		return health.Running
	}
	return health.StageUnknown
}
