package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var gateOffWithPins = Rule{Meta: model.Meta{
	ID: "pin/gate-off-with-pins", Severity: model.Warning, NeedsBase: true,
	Title: "The Cluster has pinned pools while the feature gate for pins is off",
	Why: aboutPins +
		"They need the feature gate " + PinningGate + ". While the feature gate is off, builds of Cluster API differ in whether they honor existing pins, and in whether they accept other edits of the Cluster. " +
		"A pinned pool may therefore be upgraded with the rest of the Cluster.",
	Fix:    "Enable " + PinningGate + " again in the Cluster API controllers, or remove all pins before you disable the feature gate. Removing a pin upgrades its pool to the Cluster's version, so first make sure that the pool may roll.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  withPinningGateOff(updateExample(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4"))),
	Passes: updateExample(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
}, Check: func(c *Change, out *model.Sink) {
	if !c.Gates.isOff(PinningGate) || c.isCreate() {
		return
	}
	pinned := c.poolNames((*Pool).wasPinned)
	if len(pinned) == 0 {
		return
	}
	if c.draftRequiresUnpin() {
		if !c.editsCluster() {
			f := c.newFinding(c.New.topology.Get("workers"), "the feature gate %s is off, but the Cluster has pinned pools (%s). The pools keep their versions, but Cluster API refuses any update of the Cluster that does not remove the pins", PinningGate, abbreviateNames(pinned))
			out.Report(withAdvice(f, "enable the feature gate again, or remove the pins in the next update of the Cluster, which upgrades those pools to the Cluster's version"))
		}
		return
	}

	if c.Kind != Unchanged {
		note := model.NotEvaluated{
			ID: featureGateNoteID, How: "enable the feature gate, or try the change in a test environment with the same build of Cluster API",
			Because: "the feature gate " + PinningGate + " is off, and only some builds of Cluster API then keep pinned pools on their versions",
		}
		if slices.ContainsFunc(c.Pools, c.mayIgnorePin) {
			note.Object = c.New.Ref() // The report then gives it as the reason why these pools are unknown.
		}
		out.Skip(note)
	}
	f := c.newFinding(c.New.topology.Get("workers"), "the feature gate %s is off, but the Cluster has pinned pools (%s). Depending on your build of Cluster API, these pools may be upgraded with the Cluster", PinningGate, abbreviateNames(pinned))
	out.Report(withAdvice(f, "enable the feature gate again, or remove the pins before you disable it, which upgrades those pools to the Cluster's version"))
}}

// mayIgnorePin reports whether it depends on the build of Cluster API if a pinned pool follows this upgrade.
func (c *Change) mayIgnorePin(p *Pool) bool {
	dependsOnBuild := c.DoubtsPins || c.Gates.isOff(PinningGate) && !c.draftRequiresUnpin()
	return dependsOnBuild && c.changesVersion() && p.isPinned() && !p.New.upgradeHeld
}
