package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinFirstSet = Rule{Meta: model.Meta{
	ID: firstSetID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "A pool's first pin differs from the version that the pool runs",
	Why: aboutPins +
		"Adding a pin must not replace any machines; it only excludes the pool from later upgrades of the Cluster. " +
		"Cluster API therefore refuses a first pin unless it is exactly the version that the pool runs. Even another spelling or build suffix would change the pool's machine template.",
	Fix:    "Pin the pool to the version that it runs. You can raise the pin in a later change, but you cannot lower it.",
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
	if p.Old.upgradeHeld && !version.SameNormalForm(running, c.From()) {
		f := c.pinFinding(p, "%s cannot be pinned to %s yet. The pool still runs %s, because a defer-upgrade or hold-upgrade-sequence annotation has deferred its upgrade, and a pin can only be added after that upgrade", p, p.pin, running)
		return withAdvice(f, "remove the annotation without adding the pin, wait until the pool runs %s, and then pin the pool to that version", c.From())
	}

	f := c.pinFinding(p, "%s runs %s, so its first pin must be that version, not %s", p, running, p.pin)
	switch {
	case version.Compare(p.pin, running, version.IgnoreBuild) == version.Equal:
		f.Message += ". Cluster API compares the versions as text, so even this difference would replace the pool's machines"
		f = withAdvice(f, "pin the pool to exactly %s", running)
	case version.Older(p.pin, running, version.IgnoreBuild):
		f = withAdvice(f, "pin the pool to %s. A pin cannot be lowered, so if you need %s, add a new pool that is pinned to that version", running, p.pin)
	default:
		f = withAdvice(f, "pin the pool to %s first, and raise the pin in a later change", running)
	}
	return withReplacement(f, p.New.pin.Value, running.String())
}
