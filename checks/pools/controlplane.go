package pools

import (
	"cmp"
	"fmt"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// compareControlPlane counts the outdated Machines of a control plane, and finds why they are outdated.
func (p *Pool) compareControlPlane() {
	if p.isManagedControlPlane() {
		p.compareManagedControlPlane()
		return
	}

	if reason := p.whyControlPlaneMachinesAreMissing(); reason != "" {
		p.noteMissingMachines(reason)
		return
	}

	p.recordMachineStates(len(p.machines))
	compared := lists.Map(p.machines, p.compareControlPlaneMachine)
	p.correctWithStatusCounters(compared)
	p.recordControlPlaneMachines(compared)

	counts := countComparisons(compared)
	if newest := newestOutdatedMachine(compared); newest != nil {
		p.addCauses(newest.differences) // its differences explain the rollout
		if counts.upToDate == 0 && newest.object == newestObject(p.machines) {
			p.comparison.outdatedNewestObject = newest.object // if replacements are outdated too, the rollout never ends
		}
	}
	if counts.undecided > 0 {
		config := cmp.Or(p.machines[0].Get("spec", "bootstrap", "configRef", "kind").Text(), "bootstrap config")
		p.noteMissingInput("pool-machines", "the input lacks the objects that the Machines were created from, and the control plane's status does not say which Machines are up to date",
			"add the "+config+"s and infrastructure machines of namespace "+p.Namespace+" to the input")
		return
	}

	p.comparison.countedAllOutdated = true
	p.comparison.rolloutStarted = p.comparison.rolloutStarted || counts.upToDate > 0
	p.Rollout.UpToDate = &counts.upToDate
	p.Rollout.Old = &counts.outdated
}

// whyControlPlaneMachinesAreMissing returns "" if the input appears to have all Machines.
func (p *Pool) whyControlPlaneMachinesAreMissing() string {
	reported := ptr.Deref(statusCounter(p.Object, "replicas"), 0)
	switch {
	case p.inputHasAll(model.MachineKind):
		return ""
	case len(p.machines) == 0:
		return "the input has no Machines of this control plane, so they cannot be compared with its spec"
	case len(p.machines) < reported:
		return fmt.Sprintf("the control plane reports %d machines, but the input has %d", reported, len(p.machines))
	}
	return ""
}

// recordControlPlaneMachines records the history, versions and availability of the Machines, which are
// known even if some Machines could not be compared.
func (p *Pool) recordControlPlaneMachines(compared []comparedMachine) {
	running := map[string]int{}
	for _, m := range compared {
		version := m.object.Get("spec", "version").Text()
		running[version]++
		p.History = append(p.History, Revision{
			At: m.object.Get("metadata", "creationTimestamp").Text(), Object: "Machine/" + m.object.Name,
			Version: version, Replicas: 1,
		})
		switch m.upToDate {
		case nodepool.Yes:
			p.markUpToDate(m.object)
		case nodepool.No:
			p.comparison.rolloutStarted = p.comparison.rolloutStarted || conditions.IsDeleting(m.object) || isUpdatingInPlace(m.object)
		}
	}
	sortHistory(p.History)
	p.comparison.totalMachines = len(compared)
	p.Versions.Running = sortedVersionCounts(correctedByKubelets(running, p.machines))
	p.Rollout.Available = cmp.Or(p.availableWithoutNodes(), availableCount(p.Object, p.machines, p.comparison.totalMachines))
}

func newestOutdatedMachine(compared []comparedMachine) *comparedMachine {
	var newest *comparedMachine
	for i, m := range compared {
		if m.upToDate == nodepool.No && (newest == nil || createdAt(m.object).After(createdAt(newest.object))) {
			newest = &compared[i]
		}
	}
	return newest
}
