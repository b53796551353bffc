package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// Rules lists the rules over explained pools.
func Rules() []model.Rule[*Pool] { return slices.Clone(rules) }

var rules = append([]model.Rule[*Pool]{
	blocked, deletionBlocked, topologyNotReconciled, endless, onDeleteOld, pausedChange, engineNewer, mixedContent,
}, healthRules()...)

// finding makes a finding about the pool that points at a value.
func (p *Pool) finding(at place, message string) model.Finding {
	f := model.Finding{Object: p.Object.Ref(), Message: message, Position: at.object.At(at.value)}
	if at.object == p.Object {
		f.Field = at.value.Path()
	}
	return f
}

// changes reports whether machines, or a managed control plane, wait to be replaced.
func (p *Pool) changes() bool {
	if p.counted {
		return p.old() > 0 || p.pending != nil || p.behind
	}
	fresh, all := counter(p.Object, "upToDateReplicas"), counter(p.Object, "replicas")
	return len(p.Why) > 0 || fresh != nil && all != nil && current(p.Object) && *fresh < *all
}

func (p *Pool) is(states ...State) bool { return slices.Contains(states, p.State) }

var onDeleteOld = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/on-delete-old", Severity: model.Warning,
	Title:  "Outdated machines must be deleted manually",
	Why:    "With the OnDelete strategy, a machine is replaced only when you delete it. Forgotten machines keep their old version and configuration, and a cluster upgrade waits for them.",
	Fix:    "Delete the old Machines one by one, or use the strategy RollingUpdate.",
	Source: "Cluster API rollout strategy of MachineDeployments",
	Fails:  example(samplePool, "RollingUpdate", "OnDelete"),
	Passes: example(samplePool),
}, Check: func(p *Pool, out *model.Sink) {
	if p.Rollout.How != rollout.OnDelete || p.old() == 0 || p.is(Deleting) {
		return
	}
	at := p.Object.Get("spec", "rollout", "strategy", "type")
	out.Report(p.finding(place{p.Object, at}, plural.Are(p.old(), "machine")+" out of date and will not be replaced until deleted manually (strategy OnDelete)"))
}}

var pausedChange = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/paused-change", Severity: model.Warning,
	Title:  "A paused pool has a pending change",
	Why:    "A paused pool is not reconciled. The rollout starts as soon as someone unpauses it, possibly much later and for an unrelated reason.",
	Fix:    "Unpause the pool when a rollout is acceptable, or revert the change.",
	Source: "Cluster API annotation cluster.x-k8s.io/paused and spec.paused of Clusters",
	Fails:  example(samplePool, "{paused: false}", "{paused: true}"),
	Passes: example(samplePool),
}, Check: func(p *Pool, out *model.Sink) {
	by, _ := p.paused()
	if !p.is(Paused) || !p.changes() {
		return
	}
	message := by.object.Kind + " " + by.object.Name + " is paused with a pending change"
	if len(p.Why) > 0 {
		message += ": " + p.Why[0].String()
	}
	if p.old() > 0 {
		message += "; " + plural.Are(p.old(), "machine") + " replaced when the pause ends"
	}
	out.Report(p.finding(by, message))
}}
