package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// comparedMachine is a Machine with the result of comparing it with the spec of its control plane.
type comparedMachine struct {
	object *model.Object
	// upToDate is Unknown while it is undecided.
	upToDate    nodepool.Answer
	differences []engine.Difference
	// reportedUpToDate is the Machine's own UpToDate condition, or Unknown if it has none.
	reportedUpToDate nodepool.Answer
}

// compareControlPlaneMachine decides whether a Machine is up to date with its control plane. It repeats
// the controller's comparison, because that names the fields that differ. If it finds none, the
// Machine's own UpToDate condition can still decide.
func (p *Pool) compareControlPlaneMachine(machine *model.Object) comparedMachine {
	differences, related := p.differencesFromControlPlane(machine)
	condition := Current(machine)
	m := comparedMachine{object: machine, differences: differences, reportedUpToDate: answerOfCondition(condition)}
	switch {
	case len(differences) > 0, isUpdatingInPlace(machine):
		m.upToDate = nodepool.No
	case condition.False() && p.trustsOutdatedCondition(related):
		m.upToDate = nodepool.No
		m.differences = differenceFromCondition(condition)
	case related == relatedUnknown && !condition.True():
		m.upToDate = nodepool.Unknown
	default:
		m.upToDate = nodepool.Yes
	}
	return m
}

// relatedObjects says whether a comparison had the Machine's bootstrap config and infrastructure machine.
type relatedObjects int

const (
	// relatedUnknown means that a difference may have been missed.
	relatedUnknown relatedObjects = iota
	// relatedDeleted means that one of them does not exist, as just before a Machine is gone. Controllers
	// treat it as equal.
	relatedDeleted
	relatedPresent
)

// trustsOutdatedCondition reports whether to believe a Machine's UpToDate=False, although our own
// comparison found no difference.
func (p *Pool) trustsOutdatedCondition(related relatedObjects) bool {
	if related == relatedUnknown {
		return true // the difference may be in an object that we lack
	}
	// Controllers of another release than our built-in Cluster API code may compare more fields.
	return related == relatedPresent && !p.controllersMatchEngine() && isStatusCurrent(p.Object)
}

func answerOfCondition(c conditions.Condition) nodepool.Answer {
	switch {
	case c.True():
		return nodepool.Yes
	case c.False():
		return nodepool.No
	}
	return nodepool.Unknown
}

// differenceFromCondition returns the field that an UpToDate condition names as outdated, or else
// the whole spec.
func differenceFromCondition(upToDate conditions.Condition) []engine.Difference {
	return []engine.Difference{{Path: upToDate.OutdatedField()}}
}

func (p *Pool) differencesFromControlPlane(machine *model.Object) ([]engine.Difference, relatedObjects) {
	if p.Object.GroupKind() == model.KubeadmControlPlaneKind {
		return p.compareKubeadmMachine(machine)
	}
	return p.compareNonKubeadmMachine(machine)
}

// compareKubeadmMachine returns a Machine's differences from the spec of a KubeadmControlPlane.
func (p *Pool) compareKubeadmMachine(o *model.Object) ([]engine.Difference, relatedObjects) {
	config := p.kubeadmConfigOf(o)
	ref := o.Get("spec", "infrastructureRef")
	infra := p.resolveRef(ref)
	controlPlane, err := comparisonData(p.Object)
	if err != nil {
		return nil, relatedUnknown
	}

	differences, err := engine.MatchMember(controlPlane, engine.Member{Machine: poolspec.DecodeObject(o), Config: poolspec.DecodeObject(config), Infra: poolspec.DecodeObject(infra)}, p.comparisonTime(o))
	known := func(o *model.Object, gk model.GroupKind) bool { return o != nil || p.inputHasAll(gk) }
	switch {
	case err != nil, !known(config, kubeadmConfigKind), !known(infra, model.RefKind(ref)):
		return differences, relatedUnknown
	case config == nil, infra == nil:
		return differences, relatedDeleted
	}
	return differences, relatedPresent
}

func (p *Pool) kubeadmConfigOf(machine *model.Object) *model.Object {
	config, _ := p.input.Get(kubeadmConfigKind, p.Namespace, machine.Get("spec", "bootstrap", "configRef", "name").Text())
	return config
}
