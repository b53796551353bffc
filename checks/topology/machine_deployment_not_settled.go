package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var machineDeploymentNotSettled = Rule{Meta: model.Meta{
	ID: machineDeploymentNotSettledID, Severity: model.Error,
	Title:  "A MachineDeployment has not finished the previous upgrade",
	Why:    "The webhook refuses a new version while a MachineDeployment of the topology, or one of its Machines, is not at the current topology version. This includes deferred pools.",
	Fix:    "Wait for the pool. If an annotation defers it, remove that first.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.3", "md-0"), cluster("v1.32.1", "md-0"), workerYAML("md-0", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.3", "md-0"), cluster("v1.32.1", "md-0"), workerYAML("md-0", "v1.32.1")),
}, Check: reportRefusals(machineDeploymentNotSettledID, "wait until the pool runs the current topology version; if an annotation defers it, remove that first", func(c *Change, out *model.Sink) {
	if c.hadPoolOfKind(MachineDeployment) {
		c.noteUnknownStability(out)
	}
})}
