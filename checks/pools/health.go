package pools

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Health is the assessment that Cluster API pools share with NodePools. Explain fills it.
func (p *Pool) Health() *health.Report {
	if p.health == nil {
		return health.Unassessed()
	}
	return p.health
}

// healthInput collects the pool's objects and the result of the comparison for the health assessment.
func (p *Pool) healthInput() health.Input {
	_, paused := p.findPause()
	in := health.Input{
		Now:       p.fleet.Now,
		Clock:     p.fleet.Clock,
		Snapshot:  p.fleet.Snapshot,
		Relations: &p.fleet.relations,

		Pool:           p.Object,
		Workload:       p.Object,
		Cluster:        p.cluster,
		Parent:         p.cluster,
		Infrastructure: p.infrastructurePool(),
		Machines:       p.machines,
		Current:        p.upToDateObjects(),
		AllMachines:    p.hasAllMachines && len(p.machines) > 0,

		Manager:    p.machineManager(),
		Work:       p.pendingWork(),
		Paused:     paused,
		Converged:  p.comparesOnlyVersion() && !p.providerIsUpdating,
		Holds:      p.waitsByDesign(),
		Faults:     append(p.topologyFaults(), p.endlessFaults()...),
		Edits:      lists.Map(p.Why, Cause.String),
		Attributed: slices.ContainsFunc(p.Why, p.isCausedByEdit), // p.Why has the causes of the rollout
	}

	if in.Manager != health.NoMachines {
		in.Counts = p.machineCounts()
	}
	if p.Rollout.How == rollout.OnDelete {
		in.Strategy = health.OnDelete
	}

	for _, set := range p.machineSets {
		in.Sets = append(in.Sets, health.Set{Object: set, Machines: p.fleet.children(machineKind, set), Counted: reportedReplicas(set)})
	}

	if after := fieldAt(p.Object, "spec.rollout.after").Time(); p.timer.Passed(after) {
		in.Requested = after
	}
	// Owed is a controller's pending step, which becomes a fault if it takes too long.
	if p.upgradeIsOnlyInTopology() {
		in.Owed = &health.Fault{Step: health.ApplyClass, Condition: health.Condition{Message: "the topology controller has not written the new version to the pool"}}
		if p.pendingVersion.By != nil {
			in.Requested = parseTime(p.pendingVersion.By.At)
		}
	}
	return in
}

// healthOfAwaitedPool returns the cached health of a pool that other pools wait for. If md-1 waits for
// the upgrade of md-0, its health depends on whether md-0 is stuck. md-0's own waits are not followed.
// It builds its own Pool for md-0, because the Explain of that pool may run concurrently, or never.
func (f *fleet) healthOfAwaitedPool(o *model.Object) *health.Report {
	report, _ := f.healthReports.LoadOrStore(o, sync.OnceValue(func() *health.Report {
		p := f.newPool(o)
		p.initExplanation()
		p.compareMachines()
		r := health.Assess(p.healthInput(), p.rolloutPlan())
		// Record the earliest time at which the report can change, for a watch.
		p.timer.Expect(r.Assessment.Due)
		r.Assessment.Due = p.timer.Due()
		return r
	}))
	return report.(func() *health.Report)()
}

// upgradeIsOnlyInTopology reports whether the Cluster requests a version that has not reached the pool,
// and no machine is outdated yet.
func (p *Pool) upgradeIsOnlyInTopology() bool {
	outdated := p.outdatedCount() != 0 || p.providerIsUpdating
	return p.pendingVersion != nil && !outdated
}

// upToDateObjects are the Machines and MachineSets that match the spec.
func (p *Pool) upToDateObjects() map[*model.Object]bool {
	for _, m := range p.machines {
		// Without a full comparison, the version is the best sign of a new machine.
		if !p.comparedAllMachines && sameCoreVersion(runningVersionOf(m), p.wantedVersion()) {
			p.markUpToDate(m)
		}
	}
	return p.upToDate
}

func (p *Pool) machineManager() health.Manager {
	switch {
	case p.Object.GroupKind() == MachinePoolKind:
		return health.Provider
	case p.Object.GroupKind() == MachineDeploymentKind:
		return health.MachineSets
	case p.isManaged():
		return health.NoMachines
	}
	return health.ControlPlane
}

func (p *Pool) pendingWork() health.Work {
	c := p.machineCounts()
	switch {
	case p.hasPendingChange():
		return health.Rollout
	case p.machineManager() == health.NoMachines:
		return health.NoWork
	case c.Total != nil && *c.Total != valueOrZero(c.Desired), c.Available != nil && *c.Available < valueOrZero(c.Desired):
		return health.Scaling
	}
	return health.NoWork
}

// machineCounts come from the comparison, or else from the pool's own status.
func (p *Pool) machineCounts() health.Counts {
	c := health.Counts{
		Total:     statusCounter(p.Object, "replicas"),
		UpToDate:  cmp.Or(p.Rollout.UpToDate, statusCounter(p.Object, "upToDateReplicas")),
		Available: cmp.Or(p.Rollout.Available, statusCounter(p.Object, "availableReplicas")),
	}
	if p.comparedAllMachines {
		c.Total = &p.totalMachines
	}
	c.Desired = cmp.Or(p.Rollout.Desired, c.Total)
	return c
}

// isCausedByEdit reports whether a cause of the rollout comes from an edit. The alternative is an upgrade
// of the controllers, after which they see a difference in an unchanged spec.
func (p *Pool) isCausedByEdit(c Cause) bool {
	lastWrite := c.By
	if lastWrite == nil {
		// Without a recorded write, only the bootstrap configuration, such as spec.kubeadmConfigSpec, is suspect.
		return !strings.Contains(c.Path, "ConfigSpec")
	}
	// A machine that was created after the write already has that edit.
	outdatedByWrite := func(m *model.Object) bool { return !p.upToDate[m] && createdAt(m).Before(parseTime(lastWrite.At)) }
	return len(p.machines) == 0 || slices.ContainsFunc(p.machines, outdatedByWrite)
}

// healthRules are the rules that pools share with NodePools.
func healthRules() []model.Rule[*Pool] {
	var out []model.Rule[*Pool]
	for _, rule := range health.Rules() {
		out = append(out, model.Rule[*Pool]{Meta: rule.Meta, Check: func(p *Pool, sink *model.Sink) { rule.Check(p.health, sink) }})
	}
	return out
}
