package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var machineDeploymentNotSettled = Rule{Meta: model.Meta{
	ID: machineDeploymentNotSettledID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "A MachineDeployment has not finished the previous upgrade",
	Why: "Cluster API's webhook refuses a new spec.topology.version until every MachineDeployment of the Cluster, with all its Machines, has reached the Cluster's current version. " +
		"This includes pools whose upgrade is deferred by the annotation defer-upgrade or hold-upgrade-sequence.",
	Fix:    "Wait until the pool runs the Cluster's current version. If an annotation defers the pool's upgrade, remove the annotation first.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.3", "md-0"), cluster("v1.32.1", "md-0"), workerYAML("md-0", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.3", "md-0"), cluster("v1.32.1", "md-0"), workerYAML("md-0", "v1.32.1")),
}, Check: reportRefusals(machineDeploymentNotSettledID, func(c *Change, out *model.Sink) {
	if c.hadPoolOfKind(MachineDeployment) {
		c.noteUnknownStability(out)
	}
})}
