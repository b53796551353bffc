package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var afterClusterUpgradePending = Rule{Meta: model.Meta{
	ID: hookPendingID, Severity: model.Error,
	Title:  "The previous upgrade has not finished",
	Why:    "While the hook " + afterClusterUpgrade + " is pending, the webhook refuses another version. The controller owns the annotation, so applying a manifest without it does not remove it.",
	Fix:    "Wait until the hook has completed.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.33.0", "md-0"), cluster("v1.32.3", "md-0").withAnnotations(hooksAnnotation+": "+afterClusterUpgrade)),
	Passes: updateExample(cluster("v1.33.0", "md-0"), cluster("v1.32.3", "md-0")),
}, Check: reportRefusals(hookPendingID, "wait until the hook has completed")}

func (c *Change) pendingHookRefusal() *refusal {
	if !c.New.isHookPending(afterClusterUpgrade) {
		return nil
	}
	return &refusal{rule: hookPendingID, text: fmt.Sprintf(
		"the version cannot change from %s while the hook %s of the previous upgrade is pending", c.From(), afterClusterUpgrade)}
}
