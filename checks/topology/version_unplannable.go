package topology

import (
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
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
		"To change between builds of the same release, use a ClusterClass without kubernetesVersions. " +
		"To cancel a failed upgrade whose version no API server has run, follow the guide \"Recover from a failed rollout\", in which you accept this error and set the control plane's version by hand.",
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
	out.Report(withAdvice(f, "%s", c.unplannableAdvice()))
}

// unplannableAdvice takes an older version for the attempt to cancel an upgrade, which a newer version does not do.
func (c *Change) unplannableAdvice() string {
	if version.Older(c.To(), c.From(), version.IgnoreBuild) {
		return "keep the version at " + c.From().String() + " if an API server has run it, because Kubernetes does not support downgrades; " +
			"to cancel a failed upgrade, first make sure that etcd has no member on the failed Machine, then accept this error, and set the control plane's version by hand, " +
			"which replaces all its machines (" + project.FileURL("docs/guides/recover.md") + "#a-cluster-with-a-class)"
	}
	return "use a version that is newer than " + c.From().String() + "; if the ClusterClass lists kubernetesVersions, include a version for every minor version on the way"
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
