package pools

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Explain determines the pool's state and health, and runs the rules. It writes only to p, so different
// pools can be explained concurrently.
func (p *Pool) Explain() {
	p.initExplanation()
	if len(p.Object.Duplicates) > 0 {
		p.Findings = model.DuplicateKeyFindings([]*model.Object{p.Object})
		p.health = health.Unassessed() // nothing that the object says can be trusted
	} else {
		p.compareMachines()
		p.assessHealth()
	}

	p.Candidates = p.candidateStates()
	p.State = p.Candidates[0]
	if len(p.Candidates) > 1 {
		p.State = Undetermined
	}
	p.Rollout.Active = p.isRolloutActive()
	p.Rollout.Complete = p.isRolloutComplete()
	p.predictControllerUpgrade()
	p.Next = p.nextSteps()
	p.Merge(model.Run(rules, p))
	p.Sort()
}

// nextSteps returns what the user has to do, or else what the controllers do next.
func (p *Pool) nextSteps() []string {
	if p.isInState(Undetermined) {
		return nil
	}

	a := p.health.Assessment
	if len(a.Advice) > 0 {
		return slices.Clone(a.Advice)
	}
	return append([]string{}, health.Next(a)...) // in JSON, null means unknown
}

// Headline says what the pool is doing, and names its worst problem if it has one.
func (p *Pool) Headline() string {
	headline := health.Headline(p.Health().Assessment)
	if p.comparesOnlyVersion() {
		headline += " " + p.providerVersionText()
	}
	return headline
}

// initExplanation fills in what needs no comparison of machines.
func (p *Pool) initExplanation() {
	p.Engine = "cluster-api " + engine.Version
	p.Controllers = p.fleet.detectControllers(p.Object.GroupKind())
	p.Versions = Versions{Wanted: p.wantedVersion(), Running: []Running{}}
	p.Rollout = Progress{How: p.rolloutStrategy(), Desired: poolspec.SizeOf(p.Object).Replicas.Count()}
	p.Applied = p.appliedFrom()
	p.Why = []Cause{}
	p.WaitingFor = []string{}
	p.BlockedBy = []Block{}
	p.History = []Revision{}
}

// compareMachines finds the outdated machines, and what their replacement waits for.
func (p *Pool) compareMachines() {
	switch {
	case p.Object.GroupKind() == MachineDeploymentKind:
		p.compareMachineDeployment()
	case p.Object.GroupKind() == MachinePoolKind:
		p.compareMachinePool()
		p.compareScaleSetModel()
	default:
		p.compareControlPlane()
	}

	if upgrade := p.findPendingVersion(); upgrade != nil {
		p.pendingVersion = upgrade
		p.Versions.Wanted = upgrade.To
		p.Why = append(p.Why, *upgrade)
	}
	p.WaitingFor = append(p.WaitingFor, p.waitReasons()...)
}

func (p *Pool) assessHealth() {
	in := p.healthInput()
	in.ReportOf = p.fleet.healthOfAwaitedPool
	p.health = health.Assess(in, p.rolloutPlan())
	for _, b := range p.health.Blockers {
		p.BlockedBy = append(p.BlockedBy, Block{Reason: b.Reason, Object: b.Subject(), Message: b.Message})
	}

	if p.lacksCluster() {
		p.noteMissing("pool-cluster", "the input does not contain Cluster "+p.Cluster+", so it is unknown whether the Cluster is paused or being deleted",
			"add the Cluster to the input: kubectl get clusters -n "+p.Namespace+" -o yaml")
	}
}

// lacksCluster reports whether the pool's Cluster is missing from the input, so that it may be paused
// unnoticed.
func (p *Pool) lacksCluster() bool {
	if p.cluster != nil || p.Cluster == "" {
		return false
	}
	reportsPause := conditions.Of(p.Object).Get("Paused").Type != ""
	return !reportsPause && !p.fleet.Complete(ClusterKind, p.Namespace)
}

func (p *Pool) wantedVersion() string {
	spec := p.Object.Get("spec")
	// controlPlaneVersion is GKE's older field.
	return cmp.Or(spec.Get("template", "spec", "version").Text(), spec.Get("version").Text(), spec.Get("controlPlaneVersion").Text())
}

func (p *Pool) rolloutStrategy() string {
	if poolspec.OwnStrategy(p.Object).OnDelete() {
		return rollout.OnDelete
	}
	return rollout.Replace
}

func (p *Pool) isPoolOrClusterDeleting() bool {
	if isDeleting(p.Object) {
		return true
	}
	return p.cluster != nil && isDeleting(p.cluster)
}

// findPause returns the field that pauses the pool.
func (p *Pool) findPause() (by objectField, ok bool) {
	if pause := poolspec.PauseOf(p.Object, p.cluster, time.Time{}); pause.Active() {
		return objectField{pause.Object, pause.Field}, true
	}
	if c := conditions.Of(p.Object).Get("Paused"); p.cluster == nil && c.True() {
		return objectField{p.Object, c.Value}, true
	}
	return objectField{}, false
}

func (p *Pool) outdatedCount() int { return valueOrZero(p.Rollout.Old) }

// candidateStates returns the states that fit the evidence, the most likely first.
func (p *Pool) candidateStates() []State {
	_, paused := p.findPause()
	hasWork := p.health.Moves() // machines have to be created, replaced or deleted
	availabilityUnknown := p.Rollout.Available == nil && !p.comparesOnlyVersion()
	switch {
	case p.isPoolOrClusterDeleting():
		return []State{Deleting}
	case paused:
		return []State{Paused}
	case len(p.BlockedBy) > 0:
		return []State{Blocked}
	case !p.comparedAllMachines:
		return p.statesWithoutFullComparison()
	case !hasWork && availabilityUnknown:
		p.noteMissingMachines("neither the status nor the Machines in the input say how many machines are available")
		return []State{Settled, Scaling}
	case !hasWork:
		return []State{Settled}
	}

	s := p.progressState()
	mayBeBlocked := s == RollingOut || s == Scaling
	if !p.hasAllMachines && mayBeBlocked {
		p.noteMissingMachines("some Machines of the pool are not in the input, so a blocker may be missed")
		return []State{s, Blocked}
	}
	return []State{s}
}

// progressState returns the state of a pool that has work to do and is not blocked.
func (p *Pool) progressState() State {
	nothingToReplace := p.outdatedCount() == 0 || p.Rollout.How == rollout.OnDelete
	switch {
	case len(p.WaitingFor) > 0 && nothingToReplace:
		return Waiting
	case p.outdatedCount() > 0 && p.rolloutStarted, p.providerIsUpdating:
		return RollingOut
	case p.outdatedCount() > 0, p.pendingVersion != nil:
		return WillRoll
	}
	return Scaling
}

// statesWithoutFullComparison returns the possible states of a pool whose machines could not all be
// compared. An outdated machine or the counters in the status can still rule some out.
func (p *Pool) statesWithoutFullComparison() []State {
	rolling := []State{RollingOut, WillRoll, Blocked}
	if len(p.WaitingFor) > 0 || p.Rollout.How == rollout.OnDelete {
		rolling = []State{Waiting, Blocked}
	}

	switch {
	case p.hasPendingChange():
		return rolling
	case p.health.Moves(): // machines are being created or deleted
		return append([]State{Scaling}, rolling...)
	}
	return slices.Concat([]State{Settled, Scaling}, rolling)
}

func (p *Pool) isRolloutActive() nodepool.Answer {
	underWay := p.outdatedCount() > 0 && p.rolloutStarted
	switch {
	case p.isInState(Undetermined, Blocked) && !p.comparedAllMachines:
		return nodepool.Unknown
	case p.providerIsUpdating && p.isInState(RollingOut):
		return nodepool.Yes
	case underWay && slices.Contains([]State{RollingOut, Blocked, Undetermined}, p.State):
		return nodepool.Yes
	}
	return nodepool.No
}

func (p *Pool) isRolloutComplete() nodepool.Answer {
	switch {
	case p.isInState(Blocked):
		return nodepool.No
	case p.comparedAllMachines && p.comparesOnlyVersion():
		if p.providerIsUpdating {
			return nodepool.No
		}
		return nodepool.Yes
	case !p.comparedAllMachines, p.Rollout.Desired == nil:
		return nodepool.Unknown
	case p.Rollout.Available == nil && p.outdatedCount() == 0:
		return nodepool.Unknown
	case p.health.Moves():
		return nodepool.No
	}
	return nodepool.Yes
}
