package topology

import (
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var versionUnplannable = Rule{Meta: model.Meta{
	ID: unplannableID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology, IfStanding: model.WarnsUnlessWorse,
	Title: "Cluster API accepts the new version, but cannot carry out the upgrade",
	Why: "Cluster API's webhook accepts some version changes for which its topology controller cannot plan an upgrade, such as from v1.31.4 to v1.31.4-rc.1. " +
		"The controller then stops reconciling the Cluster. You cannot simply revert the change, because the webhook refuses another version until the control plane has reached the new one. " +
		"Planning also fails if the workers are too far behind, and the ClusterClass lists no intermediate version for them. " +
		"The controller then upgrades the control plane completely before it fails, which leaves the workers outside the supported version skew. " +
		"The annotation " + skipVersionAnnotation + " turns off only the webhook's checks. The controller still starts no upgrade while it cannot read the control plane's version, or while kubelets report another version suffix than their pool has.",
	Fix: "Set spec.topology.version to a version that is newer than the current one. " +
		"To change between builds of the same release, use a ClusterClass without kubernetesVersions.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.31.4-rc.1", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass)),
	Passes: updateExample(cluster("v1.31.5", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass)),
}, Check: checkUnplannable}

func checkUnplannable(c *Change, out *model.Sink) {
	if !c.changesVersion() {
		return
	}
	c.noteMissingControlPlane(out) // each note says that the plan lacks an input
	c.noteMissingClass(out)
	c.noteMissingWorkers(out)
	if c.class != nil && c.class.hasPlanExtension {
		out.Skip(c.planExtensionNote())
	}
	if c.stuckMessage() == "" {
		return
	}
	f := c.newFinding(c.New.version.Value, "%s%s", c.admissionPrefix(), c.stuckMessage())
	if wait, isEndless := errors.AsType[*endlessWait](c.planErr); isEndless {
		out.Report(withAdvice(f, "%s", wait.advice))
		return
	}
	poolVersionsAssumed := slices.ContainsFunc(c.planInputOrZero().Pools, func(p plan.Pool) bool { return p.Assumed })
	if _, assumed := c.currentControlPlaneVersion(); assumed || poolVersionsAssumed {
		f = markAssumed(f)
	}
	out.Report(withAdvice(f, "use a version that is newer than %s; if the ClusterClass lists kubernetesVersions, include a version for every minor version on the way", c.From()))
}

// admissionPrefix begins the message by saying whether the webhook accepts the change.
func (c *Change) admissionPrefix() string {
	if len(c.versionRefusals) > 0 && !c.bypassesVersionChecks() {
		return fmt.Sprintf("even if Cluster API accepted the change from %s to %s, ", c.From(), c.To())
	}
	return fmt.Sprintf("Cluster API would accept the change from %s to %s, but ", c.From(), c.To())
}

// stuckMessage says what the topology controller does with a change that it cannot plan, or returns "".
func (c *Change) stuckMessage() string {
	if wait, isEndless := errors.AsType[*endlessWait](c.planErr); isEndless {
		return "the topology controller would never start the upgrade, because " + wait.reason
	}
	err := c.unplannableError()
	switch {
	case err == nil:
		return ""
	case errors.Is(err, plan.ErrStranded):
		return fmt.Sprintf("the topology controller would upgrade the control plane to %s, leave the workers behind, "+
			"and then stop reconciling the Cluster: %s", c.To(), plan.Reason(err))
	}
	return "the topology controller would fail to plan the upgrade, and stop reconciling the Cluster: " + plan.Reason(err)
}
