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

// healthInput is the pool's objects with what the comparison found.
func (p *Pool) healthInput() health.Input {
	_, paused := p.paused()
	in := health.Input{
		Now:       p.fleet.Now,
		Clock:     p.fleet.Clock,
		Snapshot:  p.fleet.Snapshot,
		Relations: &p.fleet.relations,

		Pool:           p.Object,
		Workload:       p.Object,
		Cluster:        p.owner,
		Parent:         p.owner,
		Infrastructure: p.infrastructurePool(),
		Machines:       p.machines,
		Current:        p.current(),
		AllMachines:    p.seen && len(p.machines) > 0,

		Manager:    p.manager(),
		Work:       p.work(),
		Paused:     paused,
		Converged:  p.managed != "" && !p.behind,
		Holds:      p.holds(),
		Faults:     append(p.topologyFaults(), p.endlessFaults()...),
		Edits:      lists.Map(p.Why, Cause.String),
		Attributed: slices.ContainsFunc(p.Why, p.isEdit),
	}

	if in.Manager != health.NoMachines {
		in.Counts = p.counts()
	}
	if p.Rollout.How == rollout.OnDelete {
		in.Strategy = health.OnDelete
	}

	for _, set := range p.sets {
		in.Sets = append(in.Sets, health.Set{Object: set, Machines: p.fleet.children(machineKind, set), Counted: size(set)})
	}

	if after := follow(p.Object, "spec.rollout.after").Time(); p.now.Passed(after) {
		in.Requested = after
	}
	if p.onlyInCluster() {
		in.Owed = &health.Fault{Step: health.ApplyClass, Condition: health.Condition{Message: "the topology controller has not written the new version to the pool"}}
		if p.pending.By != nil {
			in.Requested = parseTime(p.pending.By.At)
		}
	}
	return in
}

// reportOf assesses a pool once for all that wait for it, without looking at further pools.
// It reads the pool anew, because its own Explain may run at the same time, or never.
func (f *fleet) reportOf(o *model.Object) *health.Report {
	report, _ := f.awaited.LoadOrStore(o, sync.OnceValue(func() *health.Report {
		p := f.pool(o)
		p.describe()
		p.compareMachines()
		r := health.Assess(p.healthInput(), p.plan())
		p.now.Expect(r.Assessment.Due)
		r.Assessment.Due = p.now.Due()
		return r
	}))
	return report.(func() *health.Report)()
}

// onlyInCluster reports whether the Cluster asks for a version that has not reached the pool.
func (p *Pool) onlyInCluster() bool {
	outdated := p.old() != 0 || p.behind
	return p.pending != nil && !outdated
}

// current are the Machines and MachineSets that match the spec.
func (p *Pool) current() map[*model.Object]bool {
	for _, m := range p.machines {
		// Without a full comparison, the version is the best sign of a new machine.
		if !p.counted && sameCore(versionOf(m), p.wantedVersion()) {
			p.need(m)
		}
	}
	return p.needed
}

func (p *Pool) manager() health.Manager {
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

// work is what the comparison and the counters leave to do.
func (p *Pool) work() health.Work {
	c := p.counts()
	switch {
	case p.changes():
		return health.Rollout
	case p.manager() == health.NoMachines:
		return health.NoWork
	case c.Total != nil && *c.Total != deref(c.Desired), c.Available != nil && *c.Available < deref(c.Desired):
		return health.Scaling
	}
	return health.NoWork
}

// counts come from the comparison, or else from the pool's own status.
func (p *Pool) counts() health.Counts {
	c := health.Counts{
		Total:     counter(p.Object, "replicas"),
		UpToDate:  cmp.Or(p.Rollout.UpToDate, counter(p.Object, "upToDateReplicas")),
		Available: cmp.Or(p.Rollout.Available, counter(p.Object, "availableReplicas")),
	}
	if p.counted {
		c.Total = &p.total
	}
	c.Desired = cmp.Or(p.Rollout.Desired, c.Total)
	return c
}

// isEdit is false for a difference that a new controller may see in an unchanged spec: one
// in a field that is older than every outdated machine, or in the bootstrap configuration.
func (p *Pool) isEdit(c Cause) bool {
	if c.By == nil {
		return !strings.Contains(c.Path, "ConfigSpec")
	}
	return len(p.machines) == 0 || slices.ContainsFunc(p.machines, func(m *model.Object) bool {
		return !p.needed[m] && made(m).Before(parseTime(c.By.At))
	})
}

// healthRules are the rules that pools share with NodePools.
func healthRules() []model.Rule[*Pool] {
	var out []model.Rule[*Pool]
	for _, rule := range health.Rules() {
		out = append(out, model.Rule[*Pool]{Meta: rule.Meta, Check: func(p *Pool, sink *model.Sink) { rule.Check(p.health, sink) }})
	}
	return out
}
