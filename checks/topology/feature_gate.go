package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var featureGate = Rule{Meta: model.Meta{
	ID: "pin/feature-gate", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByTopology,
	Title: "A pool's pinned version is edited while the feature gate for pins is off",
	Why: aboutPins +
		"They need the feature gate " + PinningGate + ", which is off by default. " +
		"While the feature gate is off, Cluster API's webhook refuses to set, change or remove a pin, but accepts other edits of the Cluster. " +
		"The draft implementation of pins (--profile draft-impl) instead refuses every update of the Cluster that does not remove all pins.",
	Fix:    "Enable " + PinningGate + " in the Cluster API controllers, or undo the edit of the pin.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior and Test Plan",
	Fails:  withPinningGateOff(updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"))),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	on, known := c.Gates.state(PinningGate)
	changesPinnedCluster := c.involvesPins() && c.Kind != Unchanged
	if !known && changesPinnedCluster {
		out.Skip(c.unknownGateNote())
	}
	if !known || on {
		return
	}
	if c.draftRequiresUnpin() {
		c.reportRemainingPins(out)
		return
	}

	for _, p := range c.Pools {
		if p.isPinEdited() {
			f := c.pinFinding(p, "the pinned version of %s cannot be edited while the feature gate %s is off", p, PinningGate)
			out.Report(withAdvice(f, "enable %s in the Cluster API controllers, or undo the edit of the pin", PinningGate))
		}
	}
}}

func (c *Change) reportRemainingPins(out *model.Sink) {
	if !c.editsCluster() {
		return
	}
	for _, p := range lists.Filter(c.Pools, (*Pool).isPinned) {
		f := c.pinFinding(p, "the Cluster cannot be applied with a pinned version on %s while the feature gate %s is off", p, PinningGate)
		out.Report(withAdvice(f, "enable %s in the Cluster API controllers, or remove the pin, which upgrades the pool to the Cluster's version", PinningGate))
	}
}
