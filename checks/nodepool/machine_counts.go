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
	c := health.Counts{Total: p.totalMachines(), UpToDate: p.Rollout.Updated, Available: p.availableMachines()}
	c.Desired = p.desiredReplicas(c.Available)

	// Without a total, a pool that scales to zero would not show its remaining machines.
	scalesToZero := c.Desired != nil && *c.Desired == 0
	if scalesToZero && c.Total == nil {
		c.Total = new(p.machinesSeen())
	}

	// A MachineSet does not count the nodes that are updated in place.
	if total, updated, found := p.inPlaceProgress(); found {
		c.Total = cmp.Or(c.Total, &total)
		c.UpToDate = &updated
	}
	return c
}

func (p *Pool) totalMachines() *int {
	if workloadDoesNotExist := p.Workload == nil && p.inputHasAllWorkloads(); workloadDoesNotExist {
		return new(len(p.Machines))
	}
	if p.Rollout.Total == nil {
		return nil
	}
	return new(max(*p.Rollout.Total, len(p.Machines))) // the counter lags behind the Machines
}

func (p *Pool) availableMachines() *int {
	if p.Rollout.Available != nil {
		return p.Rollout.Available
	}
	// The operator copies the number to the NodePool's status.replicas, and omits a zero.
	replicas := p.Object.Find("status", "replicas")
	if hasStatus := len(p.Conditions) > 0; hasStatus && !replicas.Exists() {
		return new(0)
	}
	return replicas.Count()
}

// desiredReplicas returns the size that the pool should have. An autoscaler's choice is recorded only
// on the workload, so without the workload it is estimated from the existing machines.
func (p *Pool) desiredReplicas(available *int) *int {
	onWorkload := p.Rollout.Desired
	size := poolspec.SizeOf(p.Object)
	if autoscaled := size.HasLimits(); !autoscaled {
		return cmp.Or(size.Replicas.Count(), onWorkload)
	}
	if onWorkload != nil {
		return onWorkload
	}

	minSize := size.Min.Count()
	if minSize == nil || available == nil {
		return nil
	}
	return new(max(*minSize, *available, p.machinesSeen()))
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
