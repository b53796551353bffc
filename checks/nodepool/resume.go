package nodepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"

// costOfResuming continues the advice to end a pause or to repair a blocked pool. It is empty if nothing
// waits to roll. A pause often holds back an upgrade, which its end then starts.
func (p *Pool) costOfResuming() string {
	if p.Outdated == No || !p.ManagesMachines {
		return ""
	}

	cost := "; any change that is waiting then " + p.rolloutEffect() + ", so revert that change first if it must not roll out"
	if p.Rollout.Active != No {
		cost += "; a rollout that has already begun continues"
	}
	return cost
}

// rolloutEffect says what a new payload does to the pool, such as "replaces 3 machines".
func (p *Pool) rolloutEffect() string {
	machines := "every machine"
	if desired := p.Rollout.Desired; desired != nil && *desired > 0 {
		machines = plural.Count(*desired, "machine")
	}

	switch {
	case p.UpgradeType == "InPlace":
		return "drains and reboots " + machines
	case p.Workload != nil && p.Workload.OnDelete:
		return "reaches each new machine"
	}
	return "replaces " + machines
}

// MayLoseWaitingEdit reports whether the operator was upgraded to generation C while the pool was paused or
// blocked. Its first complete reconcile records the present spec as the baseline, whatever the nodes have.
func (p *Pool) MayLoseWaitingEdit() bool {
	hasNoBaseline := p.Hashes.RolloutBaseline.Absent() && p.Hashes.Completed.Set()
	return p.Operator.DualHash() && hasNoBaseline && p.isPausedOrBlocked() && p.ManagesMachines
}

// LostEditWarning says what MayLoseWaitingEdit means for the user.
const LostEditWarning = "When the pool continues, the upgraded operator takes its present configuration as rolled out. " +
	"If an edit of the configuration is waiting, it reaches the nodes only with your next edit or release. " +
	"To roll it out instead, take it back before the pool continues, and make it again afterwards."
