package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var controlPlaneNotSettled = Rule{Meta: model.Meta{
	ID: controlPlaneNotSettledID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "The control plane has not finished the previous upgrade",
	Why: "Cluster API's webhook refuses a new spec.topology.version while the control plane is still being created, or has not reached the Cluster's current version. " +
		"Both the spec of the control plane and all its machines must have the current version.",
	Fix:    "Wait until all control plane machines run the Cluster's current version, and then apply the new version.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-0"), cluster("v1.32.0", "md-0"), controlPlaneYAML("v1.32.0", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.32.0", "md-0"), controlPlaneYAML("v1.32.0", "v1.32.0")),
}, Check: reportRefusals(controlPlaneNotSettledID, (*Change).noteMissingControlPlane, (*Change).noteUnknownStability)}
