package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var controlPlaneNotSettled = Rule{Meta: model.Meta{
	ID: controlPlaneNotSettledID, Severity: model.Error,
	Title:  "The control plane has not finished the previous upgrade",
	Why:    "The webhook refuses a new version while the control plane is provisioning, or its spec or any member is not at the current topology version.",
	Fix:    "Wait until the control plane runs the current topology version.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-0"), cluster("v1.32.0", "md-0"), controlPlaneYAML("v1.32.0", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.32.0", "md-0"), controlPlaneYAML("v1.32.0", "v1.32.0")),
}, Check: reportRefusals(controlPlaneNotSettledID, "wait until the control plane runs the current topology version", (*Change).noteMissingControlPlane, (*Change).noteUnknownStability)}
