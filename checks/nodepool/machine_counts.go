package nodepool

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// machineCounts returns the counters of the pool's workload, which is its MachineDeployment or
// MachineSet. Users often pass only the NodePool, so missing counters are taken from its status where
// possible. A count that stays nil is unknown.
func (p *Pool) machineCounts() health.Counts {
	rollout := p.Rollout
	c := health.Counts{Desired: rollout.Desired, Total: rollout.Total, UpToDate: rollout.Updated, Available: rollout.Available}
	if p.Workload == nil && p.Has.Workload { // it is known not to exist
		c.Total = new(0)
	}
	if c.Total != nil {
		c.Total = new(max(*c.Total, len(p.Machines))) // the counter lags behind them
	}
	// The operator copies the number of available machines to status.replicas, and omits a zero.
	if c.Available == nil {
		nodes := p.Object.Find("status", "replicas")
		c.Available = nodes.Count()
		if !nodes.Exists() && len(p.Conditions) > 0 {
			c.Available = new(0)
		}
	}

	c.Desired = p.desiredReplicas(c)
	scalesToZero := c.Desired != nil && *c.Desired == 0
	if scalesToZero && c.Total == nil {
		c.Total = new(p.machinesSeen())
	}

	if total, updated, found := p.inPlaceProgress(); found {
		c.Total = cmp.Or(c.Total, &total)
		c.UpToDate = &updated
	}
	return c
}

// desiredReplicas returns the size that the pool should have. An autoscaler's choice is recorded only
// on the workload, so without the workload it is estimated from the existing machines.
func (p *Pool) desiredReplicas(c health.Counts) *int {
	size := poolspec.SizeOf(p.Object)
	if !size.HasLimits() {
		return cmp.Or(size.Replicas.Count(), c.Desired)
	}

	minSize := size.Min.Count()
	if c.Desired != nil || minSize == nil {
		return c.Desired
	}
	if c.Available == nil {
		return nil
	}
	return new(max(*minSize, *c.Available, p.machinesSeen()))
}

// machinesSeen returns the number of Machines in the input, or the number in the messages of the pool's
// conditions if that is higher.
func (p *Pool) machinesSeen() int {
	n := len(p.Machines)
	for _, typ := range []string{"AllMachinesReady", "AllNodesHealthy"} {
		if c, _ := p.Conditions.Get(typ); c.False() {
			n = max(n, conditions.MachineCountInMessage(health.Condition(c)))
		}
	}
	return n
}

// inPlaceProgress returns the node counts of an in-place upgrade, from the upgrader's annotation or
// from its copy in the pool's conditions.
func (p *Pool) inPlaceProgress() (total, updated int, found bool) {
	if p.UpgradeType != "InPlace" || p.pendingWork() != health.Rollout {
		return 0, 0, false
	}

	var messages []string
	if p.Workload != nil {
		message, _ := p.Workload.Object.Annotation(AnnotationInPlaceProgress)
		messages = append(messages, message)
	}

	for _, typ := range []string{UpdatingVersion, UpdatingConfig} {
		if c, _ := p.Conditions.Get(typ); c.True() {
			messages = append(messages, c.Message)
		}
	}

	for _, message := range messages {
		if total, updated, found = conditions.InPlaceProgress(message); found {
			return total, updated, true
		}
	}
	return 0, 0, false
}

func (p *Pool) hasAllMachines() bool {
	if len(p.Machines) == 0 {
		return false
	}
	if total := p.Rollout.Total; total != nil && len(p.Machines) >= *total {
		return true
	}
	return p.Has.Machines
}
