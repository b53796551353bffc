package pools

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// healthInput describes the pool to package health, which decides whether it is progressing or stuck.
// That package serves HyperShift's NodePools too. For them, Workload and Parent are other objects
// than Pool and Cluster; here they are the same.
func (p *Pool) healthInput() health.Input {
	p.guessUpToDateByVersion()

	_, paused := p.findPause()
	rolloutCauses := p.Why
	// A managed control plane, such as that of EKS, has no Machines that could show its progress.
	isSettledWithoutMachines := p.comparison.isOfManagedControlPlane() && !p.comparison.providerIsUpdating

	in := health.Input{
		Now:       p.input.Now,
		Clock:     p.input.Clock,
		Snapshot:  p.input.Snapshot,
		Relations: &p.input.relations,

		Pool:           p.Object,
		Workload:       p.Object,
		Cluster:        p.cluster,
		Parent:         p.cluster,
		Infrastructure: p.infrastructurePool(),
		Machines:       p.machines,
		Current:        p.comparison.upToDate,
		AllMachines:    p.comparison.sawAllMachineObjects && len(p.machines) > 0,

		Manager:    p.machineManager(),
		Work:       p.pendingWork(),
		Paused:     paused,
		Converged:  isSettledWithoutMachines,
		Requested:  p.rolloutRequestedAt(),
		Holds:      p.waitsByDesign(),
		Faults:     append(p.topologyFaults(), p.endlessFaults()...),
		Edits:      lists.Map(rolloutCauses, Cause.String),
		Attributed: slices.ContainsFunc(rolloutCauses, p.isCausedByEdit),
	}

	if in.Manager != health.NoMachines {
		in.Counts = p.machineCounts()
	}
	if p.Rollout.How == rollout.OnDelete {
		in.Strategy = health.OnDelete
	}

	for _, set := range p.machineSets {
		in.Sets = append(in.Sets, health.Set{Object: set, Machines: p.input.children(model.MachineKind, set), Counted: reportedReplicas(set)})
	}

	if p.upgradeIsOnlyInTopology() {
		// The topology controller owes this step. It becomes a fault only if it takes too long.
		in.Owed = &health.Fault{Step: health.ApplyClass, Condition: health.Condition{Message: "the topology controller has not written the new version to the pool"}}
	}
	return health.WithKubeletVersions(in, lists.Map(p.Versions.Running, func(r Running) string { return r.Version }))
}

// rolloutRequestedAt dates a rollout that did not start with an edit of the pool: an upgrade of the
// Cluster's topology, or else a spec.rollout.after that has passed. It returns zero for any other.
func (p *Pool) rolloutRequestedAt() time.Time {
	after := fieldAt(p.Object, "spec.rollout.after").Time()
	afterHasPassed := p.timer.Passed(after)
	switch {
	case p.upgradeIsOnlyInTopology() && p.pendingTopologyUpgrade.By != nil:
		lastWrite := p.pendingTopologyUpgrade.By // from the Cluster's managedFields
		return parseTime(lastWrite.At)
	case afterHasPassed:
		return after
	}
	return time.Time{}
}

// upgradeIsOnlyInTopology reports whether the Cluster requests a version that has not reached the pool,
// and no machine is outdated yet.
func (p *Pool) upgradeIsOnlyInTopology() bool {
	outdated := p.outdatedCount() != 0 || p.comparison.providerIsUpdating
	return p.pendingTopologyUpgrade != nil && !outdated
}

// guessUpToDateByVersion is for a pool whose Machines could not all be compared with its spec. The best
// sign of a new Machine is then that it runs the wanted version.
func (p *Pool) guessUpToDateByVersion() {
	if p.comparison.countedAllOutdated {
		return
	}
	outdated := p.outdatedKubelets(lists.Map(p.machines, runningVersionOf))
	for _, m := range p.machines {
		specVersion := m.Find("spec", "version").Text()
		hasOtherSpec := p.Object.GroupKind() != model.MachinePoolKind && !sameCoreVersion(cmp.Or(specVersion, runningVersionOf(m)), p.wantedVersion())
		if !hasOtherSpec && !slices.Contains(outdated, runningVersionOf(m)) {
			p.markUpToDate(m)
		}
	}
}

func (p *Pool) machineManager() health.Manager {
	switch {
	case p.Object.GroupKind() == model.MachinePoolKind:
		return health.Provider
	case p.Object.GroupKind() == model.MachineDeploymentKind:
		return health.MachineSets
	case p.isManagedControlPlane():
		return health.NoMachines
	}
	return health.ControlPlane
}

func (p *Pool) pendingWork() health.Work {
	c := p.machineCounts()
	desired := ptr.Deref(c.Desired, 0)
	wrongSize := c.Total != nil && *c.Total != desired
	tooFewAvailable := c.Available != nil && *c.Available < desired
	switch {
	case p.hasPendingChange():
		return health.Rollout
	case p.machineManager() == health.NoMachines:
		return health.NoWork
	case wrongSize, tooFewAvailable:
		return health.Scaling
	}
	return health.NoWork
}

// machineCounts come from comparing the Machines with the spec, or else from the pool's own status.
func (p *Pool) machineCounts() health.Counts {
	c := health.Counts{
		Total:     statusCounter(p.Object, "replicas"),
		UpToDate:  cmp.Or(p.Rollout.UpToDate, p.reportedUpToDateCount()),
		Available: cmp.Or(p.Rollout.Available, p.availableWithoutNodes(), statusCounter(p.Object, "availableReplicas")),
	}
	if p.comparison.countedAllOutdated {
		c.Total = &p.comparison.totalMachines
	}
	c.Desired = cmp.Or(p.Rollout.Desired, c.Total)
	return c
}

// isCausedByEdit reports whether a cause of the rollout comes from an edit. The alternative is an upgrade
// of the controllers, after which they see a difference in an unchanged spec.
func (p *Pool) isCausedByEdit(c Cause) bool {
	lastWrite := c.By
	if lastWrite == nil {
		// Releases differ only in how they compare the bootstrap configuration, such as
		// spec.kubeadmConfigSpec. Any other difference must come from an edit.
		return !strings.Contains(c.Path, "ConfigSpec")
	}
	// A machine that was created after the write already has that edit.
	outdatedByWrite := func(m *model.Object) bool {
		return !p.comparison.upToDate[m] && createdAt(m).Before(parseTime(lastWrite.At))
	}
	return len(p.machines) == 0 || slices.ContainsFunc(p.machines, outdatedByWrite)
}
