package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Health returns the health assessment that NodePools share with Cluster API pools. It is Unknown
// before Explain, and for a NodePool with duplicate YAML keys.
func (p *Pool) Health() *health.Report {
	if p.health == nil {
		return health.Unassessed()
	}
	return p.health
}

// healthInput collects the pool's objects, and what its rollout state implies, for the health
// assessment. That assessment looks for the earliest step that is overdue. Faults are the problems that
// only this package can detect, and Holds are waits by design.
func (p *Pool) healthInput() health.Input {
	in := p.healthObjects()
	in.Faults = slices.Concat(p.operatorFaults(), bootFaults(p), completionFaults(p))
	return in
}

// healthObjects is healthInput without the faults, whose remedies depend on it.
func (p *Pool) healthObjects() health.Input {
	in := health.Input{
		Now:       p.Params.Now,
		Clock:     p.Params.Clock,
		Snapshot:  p.Snapshot,
		Relations: p.relations,

		Pool:        p.Object,
		Parent:      p.HostedCluster,
		AllMachines: p.hasAllMachines(),

		Manager:     health.NoMachines,
		Work:        p.pendingWork(),
		Paused:      p.Paused(),
		InputEdited: p.inputEditedAt,
		Holds:       p.waitsByDesign(),
		Ignore:      p.conditionsWithOwnRules(),
		Owed:        p.awaitedOperatorStep(), // a fault only if it takes too long
	}
	inPlace := p.inPlaceUpdate()
	if p.ManagesMachines {
		in.Manager = health.MachineSets
		in.Counts = p.machineCounts(inPlace)
	}

	if w := p.Workload; w != nil {
		in.Workload = w.Object
		in.Cluster, _ = p.Snapshot.Get(model.ClusterKind, w.Object.Namespace, w.Object.Find("spec", "clusterName").Text())
		if w.OnDelete {
			in.Strategy = health.OnDelete
		}
	}

	if p.UpgradeType == "InPlace" {
		in.Strategy = health.InPlace
	}
	p.addMachines(&in)
	return health.WithInPlaceUpdate(in, inPlace)
}

// addMachines adds the MachineSets and Machines to in, and records in in.Current which are up to date.
// Without the MachineDeployment there is no template to compare with, so all count as up to date.
func (p *Pool) addMachines(in *health.Input) {
	workload := p.Workload
	inPlace := p.UpgradeType == "InPlace"
	machineSets := p.Revisions
	if workload != nil && inPlace {
		machineSets = []*Workload{workload} // such a pool has one MachineSet, and no MachineDeployment
	}

	upToDate := map[*model.Object]bool{}
	indexByName := map[string]int{}
	for i, set := range machineSets {
		indexByName[set.Object.Name] = i
		in.Sets = append(in.Sets, health.Set{Object: set.Object})
		if replicas := set.Counters.Total; replicas != nil {
			in.Sets[i].Counted = *replicas
		}
		upToDate[set.Object] = workload == nil || set.hasSameTemplate(workload)
	}

	for _, m := range p.Machines {
		in.Machines = append(in.Machines, m.Object)
		owner, _ := ownerName(m.Object, "MachineSet")
		if i, ownerInInput := indexByName[owner]; ownerInInput {
			in.Sets[i].Machines = append(in.Sets[i].Machines, m.Object)
			upToDate[m.Object] = upToDate[machineSets[i].Object]
		} else {
			upToDate[m.Object] = workload == nil || inPlace || m.Reference == workload.Reference // same bootstrap Secret
		}
	}
	in.Current = upToDate
}

// waitsByDesign returns the pool's holds: a pause, and outdated machines under the OnDelete strategy.
func (p *Pool) waitsByDesign() []health.Hold {
	var out []health.Hold
	if p.Paused() {
		pause := health.Condition{Reason: "Paused", Message: "it is paused (spec.pausedUntil is " + p.Object.Find("spec", "pausedUntil").Text() + ")"}
		if c, _ := p.Conditions.Get("ReconciliationActive"); c.False() {
			pause.Changed = c.Changed
		}
		out = append(out, health.Hold{
			Kind: health.HoldPaused, Object: p.Object, Condition: pause, Ends: p.Resumes(),
			Until: "the pause to end", Advice: "to continue, remove spec.pausedUntil from the NodePool, once the reason for the pause is over" + p.costOfResuming(),
		})
	}

	rollout := p.Rollout
	onDelete := p.Workload != nil && p.Workload.OnDelete
	outdated := bothCounted(rollout.Updated, rollout.Total) && *rollout.Updated < *rollout.Total
	anyDeleting := slices.ContainsFunc(p.Machines, func(m *Machine) bool { return m.Deleting })
	awaitsDeletion := outdated && !anyDeleting
	if onDelete && awaitsDeletion {
		out = append(out, health.OnDeleteHold(p.Object))
	}
	return out
}
