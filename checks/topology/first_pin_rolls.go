package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinFirstSet = Rule{Meta: model.Meta{
	ID: firstSetID, Severity: model.Error,
	Title:  "The first pin differs from the running version",
	Why:    "Setting a pin must not roll anything: it only excludes the pool from topology upgrades. It must match the running version exactly, because a different spelling or build changes the machine template.",
	Fix:    "Pin the running version first, and raise the pin in a later change.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior and Workflow",
	Fails:  update(cluster("v1.32.0", "md-0@v1.31.0"), cluster("v1.32.0", "md-0"), runs("md-0", "v1.32.0")),
	Passes: update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), runs("md-0", "v1.32.0")),
	CEL: eachPinned("p.kept && p.old == '' && p.pin != '' && p.pin != variables.from",
		"'the first pin must be the current topology version, ' + variables.from + ', not ' + p.pin"),
}, Check: func(c *Change, out *model.Sink) {
	if c.Profile != CAEP {
		return
	}
	c.skipRunningOf(out, (*Pool).firstPin)
	for _, p := range c.Pools {
		if !p.firstPin() {
			continue
		}
		if running, assumed := c.running(p); !version.SameString(p.pin, running) {
			out.Report(assumeRunning(c.wrongFirst(p, running), assumed))
		}
	}
}}

func (c *Change) wrongFirst(p *Pool, running version.Version) model.Finding {
	f := c.findPin(p, "the first pin of %s must be the version that it runs, %s, not %s", p, running, p.pin)
	if version.Compare(p.pin, running, version.Plain) == version.Equal {
		f.Message += ": versions are compared as strings, so the pool would roll"
	}
	if p.Old.back && !version.SamePrinted(running, c.From()) {
		f.Message += "; an annotation deferred the pool's upgrade, which must finish before a pin is set"
	}
	f = fix(f, "pin %s first, and raise the pin in a later change", running)
	return rewrite(f, p.New.pin.Value, running.String())
}

var firstPinRolls = Rule{Meta: model.Meta{
	ID: "pin/first-pin-rolls", Severity: model.Warning,
	Title:  "The first pin rolls the pool",
	Why:    "If the update checks are disabled, the draft implementation accepts a first pin above the running version; the pool then rolls immediately. The proposal refuses it.",
	Fix:    "Pin the running version first.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  drafted(cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: drafted(cluster("v1.32.0", "md-0@v1.31.0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.Profile != DraftImpl {
		return
	}
	running, assumed := c.running(p)
	upgrades := !version.SameString(p.pin, running) && !version.Older(p.pin, running, version.BuildTags)
	if !p.firstPin() || !upgrades {
		return
	}
	if _, above := c.exceededCeiling(p); above {
		return
	}
	f := c.findPin(p, "the first pin of %s rolls it from %s to %s at once", p, running, p.pin)
	out.Report(fix(assumeRunning(f, assumed), "pin %s first, and raise the pin in a later change", running))
})}

// drafted pins a pool that an annotation kept back, with the update checks disabled.
func drafted(to sample) model.Example {
	kept := update(to.annotated(skipVersionAnnotation+`: ""`), cluster("v1.32.0", "md-0+"+deferAnnotation), controlPlane("v1.32.0", "v1.32.0"), runs("md-0", "v1.31.0"))
	return flagged(kept, "--profile "+string(DraftImpl))
}

var pinBelowRunning = Rule{Meta: model.Meta{
	ID: belowRunningID, Severity: model.Error,
	Title:  "A pin is below the running version",
	Why:    "A pin must not downgrade a pool. This check needs the MachineDeployment or MachinePool in the base.",
	Fix:    "Pin the running version, or a newer one that the control plane has.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  update(cluster("v1.32.0", "md-0@v1.31.0"), cluster("v1.32.0", "md-0"), runs("md-0", "v1.32.0")),
	Passes: update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), runs("md-0", "v1.32.0")),
}, Check: func(c *Change, out *model.Sink) {
	c.skipRunningOf(out, func(p *Pool) bool { return p.firstPin() || p.pinChanged() })
	for _, p := range c.Pools {
		if !p.pinned() || !p.kept() {
			continue
		}
		if running, assumed := c.running(p); !assumed && version.Older(p.pin, running, version.BuildTags) {
			f := c.findPin(p, "the pin %s of %s is below %s, which it runs", p.pin, p, running)
			out.Report(fix(f, "pin %s", running))
		}
	}
}}

var pinDowngrade = Rule{Meta: model.Meta{
	ID: pinDowngradeID, Severity: model.Error,
	Title:  "A pin is lowered",
	Why:    "A pin cannot be lowered. Pre-releases and numeric build identifiers count in the comparison; other build identifiers have no order.",
	Fix:    "Keep the pin, or raise it.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  update(cluster("v1.32.0", "md-0@v1.31.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL:    eachPinned("p.down", "'the pin goes down from ' + p.old + ' to ' + p.pin"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.pinChanged() && version.Older(p.pin, p.oldPin, version.BuildTags) {
		out.Report(fix(c.findPin(p, "the pin of %s goes down from %s to %s", p, p.oldPin, p.pin), "keep %s, or raise the pin", p.oldPin))
	}
})}

var unpinMismatch = Rule{Meta: model.Meta{
	ID: unpinMismatchID, Severity: model.Error,
	Title:  "A pool is unpinned before it has caught up",
	Why:    "A pin can be removed only if it exactly matches the topology version before and after the change, and the pool runs that version.",
	Fix:    "Raise the pin to the topology version, wait for the rollout, then remove the pin.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  update(cluster("v1.32.0", "md-0"), cluster("v1.32.0", "md-0@v1.31.0")),
	Passes: update(cluster("v1.32.0", "md-0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL: eachPinned("p.old != '' && !p.set && (p.old != variables.from || p.old != variables.to)",
		"'it cannot be unpinned at ' + p.old + ': the topology version is ' + variables.change"),
}, Check: func(c *Change, out *model.Sink) {
	if c.mustUnpin() {
		return
	}

	c.skipRunningOf(out, (*Pool).unpinned)
	for _, p := range c.Pools {
		if !p.unpinned() {
			continue
		}
		if f, wrong := c.unpinTooEarly(p); wrong {
			out.Report(f)
		}
	}
}}

func (c *Change) unpinTooEarly(p *Pool) (model.Finding, bool) {
	running, assumed := c.running(p)
	isObserved := !assumed && !running.IsZero()

	switch {
	case !version.SameString(p.oldPin, c.From()):
		f := c.findPin(p, "%s cannot be unpinned at %s: the topology is at %s", p, p.oldPin, c.From())
		return fix(f, "raise the pin to %s, wait for the rollout, then remove the pin", c.From()), true
	case !version.SameString(p.oldPin, c.To()):
		f := c.findPin(p, "%s cannot be unpinned at %s in the change that upgrades the topology to %s", p, p.oldPin, c.To())
		return fix(f, "unpin first, and change the topology version after it"), true
	case isObserved && !version.SameString(running, p.oldPin):
		f := c.findPin(p, "%s cannot be unpinned yet: it is pinned to %s and still at %s", p, p.oldPin, running)
		return fix(f, "wait until the pool runs %s", p.oldPin), true
	}
	return model.Finding{}, false
}
