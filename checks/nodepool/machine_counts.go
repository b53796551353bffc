package nodepool

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// machineCounts returns the counters of the pool's workload, which is its MachineDeployment or
// MachineSet. Users often pass only the NodePool, so missing counters are taken from its status where
// possible. A count that stays nil is unknown.
func (p *Pool) machineCounts(inPlace health.InPlaceUpdate) health.Counts {
	c := health.Counts{Total: p.totalMachines(), Available: p.availableMachines()}
	c.Desired = p.desiredReplicas(c.Available)

	// Without a total, a pool that scales to zero would not show its remaining machines.
	scalesToZero := c.Desired != nil && *c.Desired == 0
	if scalesToZero && c.Total == nil {
		c.Total = new(p.machinesSeen())
	}

	if p.UpgradeType == "InPlace" {
		c.Total, c.UpToDate = p.inPlaceCounts(c.Total, inPlace)
	} else {
		c.UpToDate = p.upToDateMachines(c.Total)
	}
	return c
}

func (p *Pool) totalMachines() *int {
	if p.Workload == nil && p.inputHasAllWorkloads() { // The workload does not exist.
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
	if len(p.Conditions) > 0 && !replicas.Exists() { // Only a pool with a status has conditions.
		return new(0)
	}
	return replicas.Count()
}

// desiredReplicas returns the size that the pool should have. An autoscaler's choice is recorded only
// on the workload, so without the workload it is estimated from the existing machines.
func (p *Pool) desiredReplicas(available *int) *int {
	onWorkload := p.Rollout.Desired
	size := poolspec.SizeOf(p.Object)
	if !size.HasLimits() { // The pool is not autoscaled.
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
			n = max(n, conditions.MachineCountInMessage(c))
		}
	}
	return n
}

// upToDateMachines corrects the counter of a MachineDeployment, which includes a new Machine only once it
// has the condition UpToDate. Until then, the Machine would count as outdated. At the start of a rollout,
// the counter also includes the old Machines for a moment.
func (p *Pool) upToDateMachines(total *int) *int {
	counted := p.Rollout.Updated
	if !bothCounted(counted, total) {
		return counted
	}

	current := lists.Filter(p.Revisions, func(set *Workload) bool { return set.hasSameTemplate(p.Workload) && set.Version == p.Workload.Version })
	if len(current) != 1 {
		return counted // Several match after a rollout that changed no template.
	}

	machines := lists.Filter(p.Machines, func(m *Machine) bool {
		owner, _ := ownerName(m.Object, "MachineSet")
		return owner == current[0].Object.Name
	})
	var outdated []*Machine
	if !p.KubeletsCountAsOutdated() { // See readRollout.
		outdated = lists.Filter(machines, func(m *Machine) bool { return conditions.Of(m.Object).Get("UpToDate").False() })
	}

	inSet := max(len(machines), *cmp.Or(current[0].Counters.Total, new(0)))
	atMost := max(0, *total-p.machinesOutside(current[0]))
	return new(min(max(*counted, inSet-len(outdated)), atMost))
}

// machinesOutside counts the Machines of the pool's other MachineSets.
func (p *Pool) machinesOutside(current *Workload) int {
	return len(lists.Filter(p.Machines, func(m *Machine) bool {
		owner, _ := ownerName(m.Object, "MachineSet")
		return slices.ContainsFunc(p.Revisions, func(set *Workload) bool { return set != current && set.Object.Name == owner })
	}))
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
