package pools

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// findBlockers hands the pool's objects, and what the comparison found, to package health.
func (p *Pool) findBlockers() {
	_, paused := p.paused()
	in := health.Input{
		Now: p.now, Snapshot: p.fleet.Snapshot, Relations: &p.fleet.relations,
		Pool: p.Object, Workload: p.Object, Cluster: p.owner, Parent: p.owner, Infrastructure: p.infrastructurePool(),
		Machines: p.machines, AllMachines: p.seen && len(p.machines) > 0,
		Manager: p.manager(), Work: p.work(), Paused: paused, Empty: p.Rollout.Desired != nil && *p.Rollout.Desired == 0,
	}
	if p.Rollout.How == rollout.OnDelete {
		in.Strategy = health.OnDelete
	}
	for _, set := range p.sets {
		in.Sets = append(in.Sets, health.Set{Object: set, Machines: p.fleet.children(machineKind, set), Counted: size(set)})
	}
	for _, m := range p.machines {
		// Without a full comparison, the version is the best sign of a new machine.
		if !p.counted && sameCore(versionOf(m), p.wantedVersion()) {
			p.need(m)
		}
	}
	in.Current = p.needed
	p.health = health.Analyze(in)
	p.blockedByTopology()
	for _, b := range p.health.Blockers {
		p.BlockedBy = append(p.BlockedBy, Block{Reason: b.Reason, Object: b.Subject(), Message: b.Message})
	}
}

func (p *Pool) manager() health.Manager {
	switch {
	case p.managed != "", p.Object.GroupKind() == MachinePoolKind:
		return health.Provider
	case p.Object.GroupKind() == MachineDeploymentKind:
		return health.MachineSets
	}
	return health.ControlPlane
}

// work is what the comparison and the counters leave to do.
func (p *Pool) work() health.Work {
	if p.changes() {
		return health.Rollout
	}
	total, available := &p.total, p.Rollout.Available
	if !p.counted {
		total, available = counter(p.Object, "replicas"), counter(p.Object, "availableReplicas")
	}
	desired := p.Rollout.Desired
	if desired == nil {
		desired = total
	}
	switch {
	case total != nil && *total != deref(desired):
		return health.Scaling
	case available != nil && *available < deref(desired):
		return health.Scaling
	}
	return health.NoWork
}

// diagnose looks for stalls, once the state says whether progress is due.
func (p *Pool) diagnose() {
	var triggers []time.Time
	if after := follow(p.Object, "spec.rollout.after").Time(); after.Before(p.now) {
		triggers = append(triggers, after)
	}
	if p.pending != nil {
		triggers = append(triggers, p.health.Activity(p.owner))
	}
	p.health.Expect = p.expectation()
	p.health.Diagnose(triggers...)
}

// expectation says whether some timestamp belongs to the unfinished work.
func (p *Pool) expectation() health.Expectation {
	onlyInCluster := p.pending != nil && p.old() == 0
	unobserved := p.Object.Get("metadata", "generation").Exists() && !current(p.Object)
	switch {
	case !p.is(RollingOut, WillRoll, Scaling, Undetermined), !p.moves(), slices.Contains(p.Candidates, Waiting):
		return health.NoProgress
	case onlyInCluster && p.pending.By != nil:
		return health.Dated
	case onlyInCluster && current(p.owner):
		return health.Undated
	case onlyInCluster, unobserved && health.SpecEdited(p.Object).IsZero():
		return health.Unseen
	case unobserved:
		return health.Dated
	case len(p.machines) == 0, !p.seen:
		return health.Undated // progress would not show in the input
	case p.old() > 0 && p.started, p.leaving > 0, len(p.Why) > 0 && p.Why[0].By != nil:
		return health.Dated
	}
	return health.Undated
}

// healthRules are the rules that pools share with NodePools.
func healthRules() []checks.Rule[*Pool] {
	var out []checks.Rule[*Pool]
	for _, rule := range health.Rules() {
		out = append(out, checks.Rule[*Pool]{Meta: rule.Meta, Check: func(p *Pool, sink *checks.Sink) { rule.Check(p.health, sink) }})
	}
	return out
}
