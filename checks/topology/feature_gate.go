package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var featureGate = Rule{Meta: model.Meta{
	ID: "pin/feature-gate", Severity: model.Error,
	Title:  "A pin is edited while the feature gate is off",
	Why:    "With " + PinningGate + " off, which is its default, the webhook refuses every change of a pin and still allows other edits. The draft implementation instead refuses every update that keeps a pin, and allows its removal.",
	Fix:    "Enable the feature gate in the controllers, or leave the pin as it is.",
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
			f := c.pinFinding(p, "the pin of %s cannot change while the feature gate %s is off: re-enable the gate", p, PinningGate)
			out.Report(withAdvice(f, "enable %s in the controllers, or leave the pin as it is", PinningGate))
		}
	}
}}

func (c *Change) reportRemainingPins(out *model.Sink) {
	if !c.editsCluster() {
		return
	}
	for _, p := range lists.Filter(c.Pools, (*Pool).isPinned) {
		f := c.pinFinding(p, "the Cluster cannot be written with a pin on %s while the feature gate %s is off: re-enable the gate", p, PinningGate)
		out.Report(withAdvice(f, "enable %s in the controllers, or remove the pin, which takes the pool to the topology version", PinningGate))
	}
}
