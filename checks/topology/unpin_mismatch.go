package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var unpinMismatch = Rule{Meta: model.Meta{
	ID: unpinMismatchID, Severity: model.Error,
	Title:  "A pool is unpinned before it has caught up",
	Why:    "A pin can be removed only if it exactly matches the topology version before and after the change, and the pool runs that version.",
	Fix:    "Raise the pin to the topology version, wait for the rollout, then remove the pin.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.32.0", "md-0"), cluster("v1.32.0", "md-0@v1.31.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL: celForEachPinnedPool("p.old != '' && !p.set && (p.old != variables.from || p.old != variables.to)",
		"'it cannot be unpinned at ' + p.old + ': the topology version is ' + variables.change"),
}, Check: func(c *Change, out *model.Sink) {
	if c.draftRequiresUnpin() {
		return
	}

	c.noteMissingWorkersIfNeeded(out, (*Pool).isPinRemoved)
	for _, p := range c.Pools {
		if !p.isPinRemoved() {
			continue
		}
		if f, found := c.earlyUnpinFinding(p); found {
			out.Report(f)
		}
	}
}}

func (c *Change) earlyUnpinFinding(p *Pool) (model.Finding, bool) {
	running, assumed := c.runningVersion(p)
	isObserved := !assumed && !running.IsZero()

	switch {
	case !version.SameText(p.oldPin, c.From()):
		f := c.pinFinding(p, "%s cannot be unpinned at %s: the topology is at %s", p, p.oldPin, c.From())
		return withAdvice(f, "raise the pin to %s, wait for the rollout, then remove the pin", c.From()), true
	case !version.SameText(p.oldPin, c.To()):
		f := c.pinFinding(p, "%s cannot be unpinned at %s in the change that upgrades the topology to %s", p, p.oldPin, c.To())
		return withAdvice(f, "unpin first, and change the topology version after it"), true
	case isObserved && !version.SameText(running, p.oldPin):
		f := c.pinFinding(p, "%s cannot be unpinned yet: it is pinned to %s and still at %s", p, p.oldPin, running)
		return withAdvice(f, "wait until the pool runs %s", p.oldPin), true
	}
	return model.Finding{}, false
}
