package pools

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// comparedMachine is a control plane Machine with the result of comparing it with the desired spec. The
// engine (the Cluster API code built into this tool) does that comparison, and may disagree with the
// controllers that run in the cluster.
type comparedMachine struct {
	object *model.Object
	// upToDate is Unknown while it is undecided.
	upToDate    nodepool.Answer
	differences []engine.Difference
	// reportedUpToDate is the Machine's own UpToDate condition, or Unknown if it has none.
	reportedUpToDate nodepool.Answer
}

// compareControlPlane counts the outdated Machines of a control plane, and finds why they are outdated.
func (p *Pool) compareControlPlane() {
	if p.isManaged() {
		p.compareManagedControlPlane()
		return
	}

	reportedReplicas := valueOrZero(statusCounter(p.Object, "replicas"))
	switch hasAllMachines := p.fleet.Complete(machineKind, p.Namespace); {
	case hasAllMachines: // nothing is missing
	case len(p.machines) == 0:
		p.noteMissingMachines("the input has no Machines of this control plane, so they cannot be compared with its spec")
		return
	case len(p.machines) < reportedReplicas:
		p.noteMissingMachines(fmt.Sprintf("the control plane reports %d machines, but the input has %d", reportedReplicas, len(p.machines)))
		return
	}

	p.recordMachineStates(len(p.machines))
	compared := p.compareControlPlaneMachines()
	p.correctWithStatusCounters(compared)
	p.recordControlPlaneMachines(compared)

	counts := countComparisons(compared)
	if newest := newestOutdatedMachine(compared); newest != nil {
		p.addCauses(newest.differences) // its differences explain the rollout
		if counts.upToDate == 0 && newest.object == newestObject(p.machines) {
			p.outdatedNewestObject = newest.object // a sign of an endless rollout
		}
	}
	if counts.undecided > 0 {
		config := cmp.Or(p.machines[0].Get("spec", "bootstrap", "configRef", "kind").Text(), "bootstrap config")
		p.noteMissing("pool-machines", "the input lacks the objects that the Machines were created from, and the control plane's status does not say which Machines are up to date",
			"add the "+config+"s and infrastructure machines of namespace "+p.Namespace+" to the input")
		return
	}

	p.comparedAllMachines = true
	p.rolloutStarted = p.rolloutStarted || counts.upToDate > 0
	p.Rollout.UpToDate = &counts.upToDate
	p.Rollout.Old = &counts.outdated
}

// recordControlPlaneMachines records what is known even if some Machines are undecided.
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
			p.rolloutStarted = p.rolloutStarted || isDeleting(m.object) || isUpdatingInPlace(m.object)
		}
	}
	sortHistory(p.History)
	p.totalMachines = len(compared)
	p.Versions.Running = sortedVersionCounts(running)
	p.Rollout.Available = availableCount(p.Object, p.machines, p.totalMachines)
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

// machineInput says whether a comparison had the Machine's bootstrap config and infrastructure machine.
type machineInput int

const (
	// inputIncomplete means that a difference may have been missed.
	inputIncomplete machineInput = iota
	// inputDeleted means that one of them does not exist, as just before a Machine is gone. Controllers
	// treat it as equal.
	inputDeleted
	inputComplete
)

// compareControlPlaneMachines compares each Machine with the control plane's spec. If it finds no
// difference, the Machine's own condition can still mark it as outdated.
func (p *Pool) compareControlPlaneMachines() []comparedMachine {
	out := make([]comparedMachine, len(p.machines))
	for i, o := range p.machines {
		m := comparedMachine{object: o, upToDate: nodepool.Unknown, reportedUpToDate: nodepool.Unknown}
		var input machineInput
		if p.Object.GroupKind() == KubeadmPlaneKind {
			m.differences, input = p.compareKubeadmMachine(o)
		} else {
			m.differences, input = p.compareNonKubeadmMachine(o)
		}

		condition := conditions.Of(o).Get("UpToDate")
		switch {
		case condition.True():
			m.reportedUpToDate = nodepool.Yes
		case condition.False():
			m.reportedUpToDate = nodepool.No
		}

		switch {
		case len(m.differences) > 0, isUpdatingInPlace(o):
			m.upToDate = nodepool.No
		case m.reportedUpToDate == nodepool.No && p.trustsOutdatedCondition(input):
			m.upToDate = nodepool.No
			m.differences = differenceFromCondition(condition)
		case input != inputIncomplete, m.reportedUpToDate == nodepool.Yes:
			m.upToDate = nodepool.Yes
		}
		out[i] = m
	}
	return out
}

// trustsOutdatedCondition reports whether a Machine's own condition overrides a comparison that found no
// difference. It does if the comparison lacked input, or if controllers of another release have seen
// the current spec.
func (p *Pool) trustsOutdatedCondition(input machineInput) bool {
	mayBeOtherRelease := !p.Controllers.hasAge(Same)
	return input == inputIncomplete || (input == inputComplete && mayBeOtherRelease && isStatusCurrent(p.Object))
}

// differenceFromCondition returns the field that an UpToDate condition names as outdated, or else
// the whole spec.
func differenceFromCondition(upToDate conditions.Condition) []engine.Difference {
	return []engine.Difference{{Path: upToDate.OutdatedField()}}
}

func (p *Pool) kubeadmConfigOf(machine *model.Object) *model.Object {
	config, _ := p.fleet.Get(kubeadmConfigKind, p.Namespace, machine.Get("spec", "bootstrap", "configRef", "name").Text())
	return config
}

// compareKubeadmMachine returns a Machine's differences from the spec of a KubeadmControlPlane.
func (p *Pool) compareKubeadmMachine(o *model.Object) ([]engine.Difference, machineInput) {
	config := p.kubeadmConfigOf(o)
	ref := o.Get("spec", "infrastructureRef")
	infra := p.resolveRef(ref)
	controlPlane, err := comparisonData(p.Object)
	if err != nil {
		return nil, inputIncomplete
	}

	differences, err := engine.MatchMember(controlPlane, engine.Member{Machine: objectData(o), Config: objectData(config), Infra: objectData(infra)}, p.comparisonTime(o))
	known := func(o *model.Object, gk model.GroupKind) bool { return o != nil || p.fleet.Complete(gk, p.Namespace) }
	switch {
	case err != nil, !known(config, kubeadmConfigKind), !known(infra, model.RefKind(ref)):
		return differences, inputIncomplete
	case config == nil, infra == nil:
		return differences, inputDeleted
	}
	return differences, inputComplete
}
