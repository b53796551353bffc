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
