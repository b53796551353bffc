package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var afterClusterUpgradePending = Rule{Meta: model.Meta{
	ID: hookPendingID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "The Cluster's version changes while a lifecycle hook of the previous upgrade is pending",
	Why: "After an upgrade, Cluster API calls the lifecycle hook " + afterClusterUpgrade + " of your runtime extensions. " +
		"Until that hook has completed, Cluster API's webhook refuses a new spec.topology.version. " +
		"The controller records the pending hook in the Cluster's annotation " + hooksAnnotation + ". Applying a manifest without the annotation does not remove it.",
	Fix:    "Wait until the Cluster's annotation " + hooksAnnotation + " no longer lists " + afterClusterUpgrade + ", and then apply the new version.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.33.0", "md-0"), cluster("v1.32.3", "md-0").withAnnotations(hooksAnnotation+": "+afterClusterUpgrade)),
	Passes: updateExample(cluster("v1.33.0", "md-0"), cluster("v1.32.3", "md-0")),
}, Check: reportRefusals(hookPendingID)}

func (c *Change) pendingHookRefusal() *refusal {
	if !c.New.isHookPending(afterClusterUpgrade) {
		return nil
	}
	return &refusal{rule: hookPendingID, advice: "wait until the hook has completed, and then apply the new version", text: fmt.Sprintf(
		"the Cluster's version cannot change from %s while the lifecycle hook %s of the previous upgrade is pending", c.From(), afterClusterUpgrade)}
}
