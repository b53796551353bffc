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

// Explain reads the evidence of a linked pool and decides. It fills the pool and
// reads nothing else, so different pools can be explained at the same time.
func (p *Pool) Explain() {
	p.describe()
	if len(p.Object.Duplicates) > 0 {
		p.Findings = model.DuplicateKeys([]*model.Object{p.Object})
		p.health = health.Unassessed() // nothing that the object says can be trusted
	} else {
		p.compareMachines()
		p.assess()
	}

	p.Candidates = p.candidates()
	p.State = p.Candidates[0]
	if len(p.Candidates) > 1 {
		p.State = Undetermined
	}
	p.Rollout.Active = p.active()
	p.Rollout.Complete = p.complete()
	p.upgrade()
	p.Next = p.next()
	p.Merge(model.Run(rules, p))
	p.Sort()
}

// next is what somebody has to do, or else what the controllers do.
func (p *Pool) next() []string {
	if p.is(Undetermined) {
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
	if p.managed != "" {
		headline += " " + p.managedVersion()
	}
	return headline
}

// describe fills in what the pool's own object says.
func (p *Pool) describe() {
	p.Engine = "cluster-api " + engine.Version
	p.Controllers = p.fleet.controllers(p.Object.GroupKind())
	p.Versions = Versions{Wanted: p.wantedVersion(), Running: []Running{}}
	p.Rollout = Progress{How: p.how(), Desired: poolspec.SizeOf(p.Object).Replicas.Count()}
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
		p.readDeployment()
	case p.Object.GroupKind() == MachinePoolKind:
		p.readMachinePool()
		p.readModel()
	default:
		p.readPlane()
	}

	p.readTopology()
	p.waits()
	p.waitsForTopology()
}

func (p *Pool) assess() {
	in := p.healthInput()
	in.ReportOf = p.fleet.reportOf
	p.health = health.Assess(in, p.plan())
	for _, b := range p.health.Blockers {
		p.BlockedBy = append(p.BlockedBy, Block{Reason: b.Reason, Object: b.Subject(), Message: b.Message})
	}

	if p.lacksCluster() {
		p.lack("pool-cluster", "the input does not contain Cluster "+p.Cluster+", so it is unknown whether it is paused or being deleted",
			"add the Cluster to the input: kubectl get clusters -n "+p.Namespace+" -o yaml")
	}
}

// lacksCluster reports whether the pool has a Cluster of which the input tells nothing.
func (p *Pool) lacksCluster() bool {
	if p.owner != nil || p.Cluster == "" {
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

func (p *Pool) how() string {
	if poolspec.OwnStrategy(p.Object).OnDelete() {
		return rollout.OnDelete
	}
	return rollout.Replace
}

// deleting reports whether the pool or its Cluster is being deleted.
func (p *Pool) deleting() bool {
	if dying(p.Object) {
		return true
	}
	return p.owner != nil && dying(p.owner)
}

// paused finds what pauses the pool.
func (p *Pool) paused() (by place, ok bool) {
	if pause := poolspec.PauseOf(p.Object, p.owner, time.Time{}); pause.Active() {
		return place{pause.Object, pause.Field}, true
	}
	if c := conditions.Of(p.Object).Get("Paused"); p.owner == nil && c.True() {
		return place{p.Object, c.Value}, true
	}
	return place{}, false
}

func (p *Pool) old() int { return deref(p.Rollout.Old) }

// candidates are the states that the evidence admits, in the order of the table.
func (p *Pool) candidates() []State {
	_, paused := p.paused()
	availabilityUnknown := p.Rollout.Available == nil && p.managed == ""
	switch {
	case p.deleting():
		return []State{Deleting}
	case paused:
		return []State{Paused}
	case len(p.BlockedBy) > 0:
		return []State{Blocked}
	case !p.counted:
		return p.open()
	case !p.health.Moves() && availabilityUnknown:
		p.lackMachines("neither the status nor the Machines in the input say how many machines are available")
		return []State{Settled, Scaling}
	case !p.health.Moves():
		return []State{Settled}
	}

	s := p.moving()
	mayBeBlocked := s == RollingOut || s == Scaling
	if !p.seen && mayBeBlocked {
		p.lackMachines("some Machines of the pool are not in the input, so a blocker may be missed")
		return []State{s, Blocked}
	}
	return []State{s}
}

// moving is the state of a pool that nothing blocks.
func (p *Pool) moving() State {
	idle := p.old() == 0 || p.Rollout.How == rollout.OnDelete
	switch {
	case len(p.WaitingFor) > 0 && idle:
		return Waiting
	case p.old() > 0 && p.started, p.behind:
		return RollingOut
	case p.old() > 0, p.pending != nil:
		return WillRoll
	}
	return Scaling
}

// open are the states of a pool whose machines are not all known. One that is old tells
// that it is not at rest, and so does what the controller counted, if it has seen the
// pool as it is.
func (p *Pool) open() []State {
	moving := []State{RollingOut, WillRoll, Blocked}
	if len(p.WaitingFor) > 0 || p.Rollout.How == rollout.OnDelete {
		moving = []State{Waiting, Blocked}
	}

	switch {
	case p.changes():
		return moving
	case p.health.Moves():
		return append([]State{Scaling}, moving...)
	}
	return slices.Concat([]State{Settled, Scaling}, moving)
}

func (p *Pool) active() nodepool.Answer {
	underWay := p.old() > 0 && p.started
	switch {
	case p.is(Undetermined, Blocked) && !p.counted:
		return nodepool.Unknown
	case p.behind && p.is(RollingOut):
		return nodepool.Yes
	case underWay && slices.Contains([]State{RollingOut, Blocked, Undetermined}, p.State):
		return nodepool.Yes
	}
	return nodepool.No
}

func (p *Pool) complete() nodepool.Answer {
	switch {
	case p.is(Blocked):
		return nodepool.No
	case p.counted && p.managed != "":
		if p.behind {
			return nodepool.No
		}
		return nodepool.Yes
	case !p.counted, p.Rollout.Desired == nil:
		return nodepool.Unknown
	case p.Rollout.Available == nil && p.old() == 0:
		return nodepool.Unknown
	case p.health.Moves():
		return nodepool.No
	}
	return nodepool.Yes
}
