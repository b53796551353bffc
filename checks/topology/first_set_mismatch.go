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
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.31.0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), workerYAML("md-0", "v1.32.0")),
	CEL: celForEachPinnedPool("p.kept && p.old == '' && p.pin != '' && p.pin != variables.from",
		"'the first pin must be the current topology version, ' + variables.from + ', not ' + p.pin"),
}, Check: func(c *Change, out *model.Sink) {
	if c.Profile != CAEP {
		return
	}
	c.noteMissingWorkersIfNeeded(out, (*Pool).isFirstPin)
	for _, p := range c.Pools {
		if !p.isFirstPin() {
			continue
		}
		if running, assumed := c.runningVersion(p); !version.SameText(p.pin, running) {
			out.Report(markIfVersionAssumed(c.firstPinMismatchFinding(p, running), assumed))
		}
	}
}}

func (c *Change) firstPinMismatchFinding(p *Pool, running version.Version) model.Finding {
	f := c.pinFinding(p, "the first pin of %s must be the version that it runs, %s, not %s", p, running, p.pin)
	if version.Compare(p.pin, running, version.IgnoreBuild) == version.Equal {
		f.Message += ": versions are compared as strings, so the pool would roll"
	}
	if p.Old.upgradeHeld && !version.SameNormalForm(running, c.From()) {
		f.Message += "; an annotation deferred the pool's upgrade, which must finish before a pin is set"
	}
	f = withAdvice(f, "pin %s first, and raise the pin in a later change", running)
	return withReplacement(f, p.New.pin.Value, running.String())
}
