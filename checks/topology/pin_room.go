package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var headroom = Rule{Meta: model.Meta{
	ID: "pin/headroom", Severity: model.Warning,
	Title:  "A pin or a deferral blocks the next upgrade",
	Why:    "The topology can be three minors above a pin. At that limit, the next minor upgrade is refused until the pin is raised. One minor before the limit, the severity is info. A deferred pool blocks every further version change until it has caught up.",
	Fix:    "Raise the pin, or remove the annotation, before the next upgrade.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Risks and Mitigations",
	Fails:  update(cluster("v1.34.0", "md-0@v1.31.0"), cluster("v1.33.0", "md-0@v1.31.0")),
	Passes: update(cluster("v1.33.1", "md-0@v1.32.0"), cluster("v1.33.0", "md-0@v1.32.0")),
	CEL: eachPinned("p.pin != '' && variables.toMinor - p.minor == 3 && !"+celLeftBehind+" && !"+celSkewed,
		"'at ' + p.pin + ' it leaves no room above ' + variables.to + ': the next minor upgrade is refused until the pin is raised'"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.keptBack() && c.behind(p) {
		if c.bumps() && !version.SamePrinted(c.heldAt(p), c.From()) {
			return // this is that next upgrade, and it is refused
		}
		f := c.findHeld(p, "%s, deferred at %s, leaves no room: any version after %s is refused until the pool has caught up", p, c.heldAt(p), c.To())
		out.Report(fix(f, "%s before the next upgrade", p.catchUp(c.To().MinorString())))
		return
	}
	if !p.pinned() {
		return
	}
	if c.To().IsZero() || !version.SameMajor(p.pin, c.To()) {
		return
	}
	left := plan.Headroom(c.To(), p.pin)
	if left > 1 {
		return
	}
	major, minor := c.To().Major(), c.To().Minor()
	reach := version.MinorOf(major, p.pin.Minor()+version.MaxSkew)
	switch left {
	case 0:
		f := c.findPin(p, "%s at %s leaves no room: the topology can go to %s at most, so the next minor upgrade is refused until the pin is raised", p, p.pin, reach)
		out.Report(fix(f, "raise the pin to at least %s before %s", version.MinorOf(major, minor+1-version.MaxSkew), version.MinorOf(major, minor+1)))
	case 1:
		f := c.findPin(p, "%s at %s leaves room for one minor: the topology can go to %s at most", p, p.pin, reach)
		f.Severity = model.Info
		out.Report(fix(f, "raise the pin to at least %s before %s", version.MinorOf(major, minor+2-version.MaxSkew), version.MinorOf(major, minor+2)))
	}
})}

var hooksIgnored = Rule{Meta: model.Meta{
	ID: "pin/defers-hooks-ignored", Severity: model.Info,
	Title:  "Lifecycle hooks do not wait for pinned pools",
	Why:    "AfterClusterUpgrade fires although pinned pools are behind, and BeforeWorkersUpgrade does not cover them. An extension cannot assume that all nodes are upgraded.",
	Fix:    "Make the extension check the version of each pool.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  update(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
	Passes: update(cluster("v1.32.1", "md-0@v1.32.1"), cluster("v1.32.1", "md-0@v1.31.4")),
}, Check: func(c *Change, out *model.Sink) {
	if !c.bumps() {
		return
	}
	behind := c.named(func(p *Pool) bool { return p.pinned() && version.Older(p.pin, c.To(), version.BuildTags) })
	if len(behind) > 0 {
		out.Report(c.find(c.New.version.Value, "AfterClusterUpgrade will fire although pinned pools stay behind (%s)", names(behind)))
	}
}}

var parallelRollout = Rule{Meta: model.Meta{
	ID: "pin/parallel-rollout", Severity: model.Warning,
	Title:  "Several pools roll at once",
	Why:    "Pools whose pins are raised in one change all roll at the same time: upgrade-concurrency applies only to unpinned pools.",
	Fix:    "Raise one pin per change to roll the pools one at a time.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  update(cluster("v1.32.1", "md-0@v1.32.1", "md-1@v1.32.1"), cluster("v1.32.1", "md-0@v1.31.4", "md-1@v1.31.4")),
	Passes: update(cluster("v1.32.1", "md-0@v1.32.1", "md-1@v1.31.4"), cluster("v1.32.1", "md-0@v1.31.4", "md-1@v1.31.4")),
}, Check: func(c *Change, out *model.Sink) {
	raised := c.named((*Pool).raised)
	if len(raised) > 1 {
		f := c.find(c.New.topology.Get("workers"), "%d pools roll at the same time, upgrade-concurrency does not apply to pins: %s", len(raised), names(raised))
		out.Report(fix(f, "raise one pin per change to roll the pools one at a time"))
	}
}}

var withTopologyChange = Rule{Meta: model.Meta{
	ID: "pin/with-topology-change", Severity: model.Warning,
	Title:  "A pin and the topology version change together",
	Why:    "Both sides of the skew move at once: the pool starts to roll when the control plane does, and a mistake is hard to revert.",
	Fix:    "Make two changes. Set a first pin before upgrading the topology; make other pin edits afterwards.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  update(cluster("v1.34.0", "md-0@v1.33.0"), cluster("v1.33.0", "md-0@v1.32.0")),
	Passes: update(cluster("v1.34.0", "md-0@v1.32.0"), cluster("v1.33.0", "md-0@v1.32.0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !c.bumps() {
		return
	}
	if p.kept() && p.pinEdited() {
		f := c.findPin(p, "the pin of %s and the topology version change in one request", p)
		switch {
		case p.firstPin():
			f = fix(f, "make two changes: set the pin first, then upgrade the topology to %s: otherwise the pool can roll before it is pinned", c.To())
		case p.pinChanged() && version.Skew(c.To(), p.oldPin) > version.MaxSkew:
			f = fix(f, "make two changes: raise the pin first, then upgrade the topology to %s", c.To())
		default:
			f = fix(f, "make two changes: upgrade the topology to %s first, then edit the pin", c.To())
		}
		out.Report(f)
	}
})}
