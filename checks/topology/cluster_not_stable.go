package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var clusterNotStable = Rule{Meta: model.Meta{
	ID: notStableID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "A pool's pinned version is edited while the Cluster is upgrading",
	Why: aboutPins +
		"Under the proposal, Cluster API refuses to set, raise or remove a pin until the control plane, the pools without a pin and the edited pool have finished upgrading, and no lifecycle hook is pending. " +
		"Another pinned pool may still be upgrading. " +
		"The draft implementation of pins (--profile draft-impl) differs in two ways. To set or raise a pin, you must also wait for the other pinned pools, and no upgrade may be deferred. To remove a pin, you only wait for the pool itself.",
	Fix:    "Wait until the upgrade in progress has ended, and then edit the pin.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.32.1", "md-0@v1.32.1", "md-1"), cluster("v1.32.1", "md-0@v1.31.4", "md-1"), controlPlaneYAML("v1.32.1", "v1.32.1"), workerYAML("md-0", "v1.31.4"), workerYAML("md-1", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.1", "md-0@v1.32.1", "md-1"), cluster("v1.32.1", "md-0@v1.31.4", "md-1"), controlPlaneYAML("v1.32.1", "v1.32.1"), workerYAML("md-0", "v1.31.4"), workerYAML("md-1", "v1.32.1")),
	CEL:    celNotStable("(!p.set || p.pin != '')"),
}, Check: func(c *Change, out *model.Sink) {
	if c.editsPins() {
		c.noteMissingControlPlane(out)
		c.noteUnknownStability(out)
		c.noteMissingKubelets(out)
	}
	for _, p := range c.Pools {
		if !p.isPinEdited() {
			continue
		}
		reasons := c.whyNotStable(p)
		if c.Profile == DraftImpl {
			reasons = c.whyNotStableInDraft(p)
		}
		if reasons == "" {
			continue
		}
		f := c.pinFinding(p, "the pinned version of %s cannot be edited while an upgrade is unfinished: %s", p, reasons)
		out.Report(withAdvice(f, "%s", c.unsettledPinAdvice(p)))
	}
}}

// celNotStable returns the CEL form of the rule. edits is the condition for the pin edits that need a
// stable cluster.
func celNotStable(edits string) string {
	return celForEachPinnedPool("variables.updates && "+edits+" && p.pin != p.old && size(variables.unsettled) > 0",
		"'the pin cannot change while the cluster is not settled: ' + variables.unsettled.join(', ')")
}
