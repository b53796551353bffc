package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var orderChanged = Rule{Meta: model.Meta{
	ID: "topology/order-changed", Severity: model.Info,
	Title:  "The pools are reordered",
	Why:    "Unpinned pools are upgraded in list order, so this changes the sequence of the next upgrade. Nothing rolls now.",
	Fix:    "None if the new order is intended.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.32.1", "md-1", "md-0"), cluster("v1.32.1", "md-0", "md-1")),
	Passes: update(cluster("v1.32.1", "md-0", "md-1"), cluster("v1.32.1", "md-0", "md-1")),
}, Check: func(c *Change, out *model.Sink) {
	for _, lane := range lanes {
		last := -1
		for _, p := range c.Pools {
			if p.Lane != lane.Lane || !p.kept() {
				continue
			}
			if p.Old.index < last {
				v := c.New.topology.Get("workers", lane.list)
				out.Report(c.find(v, "the order of %s changed: this rolls nothing, but the next upgrade rolls unpinned pools in the new order", lane.list))
				return
			}
			last = p.Old.index
		}
	}
}}

var deferred = Rule{Meta: model.Meta{
	ID: "topology/deferred", Severity: model.Info,
	Title:  "An annotation keeps a pool at its version",
	Why:    "The annotation defer-upgrade holds one pool; hold-upgrade-sequence also holds every later entry in its list. Further version changes are refused until those pools catch up.",
	Fix:    "Remove the annotation when the pool may roll.",
	Source: "API types and webhooks of Cluster API",
	Fails:  update(cluster("v1.32.1", "md-0+"+deferAnnotation), cluster("v1.31.4", "md-0")),
	Passes: update(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	running, _ := c.running(p)
	if !c.bumps() || !p.keptBack() {
		return
	}
	if version.SamePrinted(running, c.To()) {
		return
	}
	v, key := p.New.keeper()
	f := c.findEntry(p, v, "%s stays at %s while the topology goes to %s: the annotation %s%s defers its upgrade", p, running, c.To(), key, p.New.onWhom())
	out.Report(fix(f, "remove the annotation when the pool may roll"))
})}

// keptBack reports whether an annotation holds a pool that follows the topology.
func (p *Pool) keptBack() bool { return p.kept() && !p.pinned() && p.New.back }

// onWhom says where a hold stands that is not the entry's own.
func (e *Entry) onWhom() string {
	if e.defersOrHolds() || e.heldBy == nil {
		return ""
	}
	return " of " + e.lane.String() + "/" + e.heldBy.name
}

var deferStalls = Rule{Meta: model.Meta{
	ID: "topology/defer-stalls-chained-upgrade", Severity: model.Warning,
	Title:  "A deferred pool blocks a chained upgrade",
	Why:    "The control plane does not go more than three minors above a pool that follows the topology. It waits at that minor until the annotation is removed, and no webhook warns.",
	Fix:    "Remove the annotation, or upgrade in two changes.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.34.1", "md-0+"+deferAnnotation), cluster("v1.30.0", "md-0"), classYAML(sampleClass, "v1.30.0", "v1.31.1", "v1.32.0", "v1.33.1", "v1.34.1")),
	Passes: update(cluster("v1.34.1", "md-0"), cluster("v1.30.0", "md-0"), classYAML(sampleClass, "v1.30.0", "v1.31.1", "v1.32.0", "v1.33.1", "v1.34.1")),
}, Check: func(c *Change, out *model.Sink) {
	if c.plan.Stall == nil || c.plan.Stall.Manual {
		return
	}
	stopping := lists.Map(c.plan.Stall.Pools, plan.Pool.String)
	for _, p := range c.Pools {
		if slices.Contains(stopping, p.String()) {
			out.Report(c.stops(p))
		}
	}
}}

func (c *Change) stops(p *Pool) model.Finding {
	running, assumed := c.running(p)
	v, _ := p.New.keeper()
	at := c.plan.Stall.ControlPlane
	f := c.findEntry(p, v, "%s is kept at %s, so the control plane stops at %s on its way to %s until the annotation is removed", p, running, at, c.To())
	return fix(assumeRunning(f, assumed), "remove the annotation, or upgrade to %s first and continue once %s has caught up", at, p)
}
