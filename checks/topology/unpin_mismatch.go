package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var unpinMismatch = Rule{Meta: model.Meta{
	ID: unpinMismatchID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "A pool's pin is removed before the pool has reached the Cluster's version",
	Why: aboutPins +
		"Removing a pin must not replace any machines. Cluster API therefore refuses the removal unless the pin equals spec.topology.version, and the pool already runs that version. " +
		"For the same reason, you cannot remove a pin and change spec.topology.version in one change.",
	Fix:    "Raise the pin to the Cluster's version, and wait until the pool runs that version. Then remove the pin in a separate change.",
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
		f := c.pinFinding(p, "the pin of %s cannot be removed, because the pinned version %s differs from the Cluster's version %s", p, p.oldPin, c.From())
		return withAdvice(f, "raise the pin to %s, wait for the rollout, then remove the pin", c.From()), true
	case !version.SameText(p.oldPin, c.To()):
		f := c.pinFinding(p, "the pin of %s (%s) cannot be removed in the same change that sets the Cluster's version to %s", p, p.oldPin, c.To())
		return withAdvice(f, "remove the pin first, and change spec.topology.version in a later change"), true
	case isObserved && !version.SameText(running, p.oldPin):
		f := c.pinFinding(p, "the pin of %s cannot be removed yet, because the pool is pinned to %s but still runs %s", p, p.oldPin, running)
		return withAdvice(f, "wait until the pool runs %s, and then remove the pin", p.oldPin), true
	}
	return model.Finding{}, false
}
