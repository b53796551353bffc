package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var machinePoolNotSettled = Rule{Meta: model.Meta{
	ID: machinePoolNotSettledID, Severity: model.Error,
	Title:  "A MachinePool has not finished the previous upgrade",
	Why:    "The webhook refuses a new version while a MachinePool of the topology, or a kubelet of its Nodes, is not at the current topology version. It asks the workload cluster; this program reads the Nodes from the base.",
	Fix:    "Wait for the pool.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.3", "mp-0"), cluster("v1.32.1", "mp-0"), workerYAML("mp-0", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.3", "mp-0"), cluster("v1.32.1", "mp-0"), workerYAML("mp-0", "v1.32.1")),
}, Check: reportRefusals(machinePoolNotSettledID, "wait until the pool runs the current topology version", func(c *Change, out *model.Sink) {
	if c.hadPoolOfKind(MachinePool) {
		c.noteUnknownStability(out)
		c.noteMissingKubelets(out)
	}
})}
