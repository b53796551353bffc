package nodepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/health"

// pendingWork tells a rollout from scaling. A MachineDeployment is incomplete during both, so it is a
// rollout only if the conditions report an update, or machines are replaced.
func (p *Pool) pendingWork() health.Work {
	rollout := p.Rollout
	switch {
	case !p.ManagesMachines:
		return health.NoWork
	case p.isNew() && rollout.Complete != Yes: // first machines replace nothing
		return health.Scaling
	case conditionsShowAnyUpdate(p), p.Rolls() == Yes && !p.onlyScales():
		return health.Rollout
	case rollout.Complete == No:
		return health.Scaling
	case bothCounted(rollout.Available, rollout.Desired) && *rollout.Available < *rollout.Desired:
		return health.Scaling // an in-place pool is complete whatever its counters say
	case bothCounted(rollout.Total, rollout.Desired) && *rollout.Total != *rollout.Desired:
		return health.Scaling
	}
	return health.NoWork
}

// isNew reports whether the pool is getting its first machines, which the operator also
// reports as an update.
func (p *Pool) isNew() bool { return p.Hashes.Completed.Absent() && conditionsShowAnyUpdate(p) }

// onlyScales reports whether all machines are up to date and no change is requested. Rolls may still
// return Yes then, if a machine is unavailable.
func (p *Pool) onlyScales() bool {
	changeRequested := p.WillWrite() == Yes || p.Outdated == Yes
	return p.Rollout.allUpdated() && !changeRequested
}
