package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var machinePoolNotSettled = Rule{Meta: model.Meta{
	ID: machinePoolNotSettledID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "A MachinePool has not finished the previous upgrade",
	Why: "Cluster API's webhook refuses a new spec.topology.version until every MachinePool of the Cluster, and the kubelets of its Nodes, have reached the Cluster's current version. " +
		"The webhook reads the Nodes from the workload cluster. This rule sees the Nodes only if you include them in --base.",
	Fix:    "Wait until all Nodes of the pool run the Cluster's current version, and then apply the new version.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.3", "mp-0"), cluster("v1.32.1", "mp-0"), workerYAML("mp-0", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.3", "mp-0"), cluster("v1.32.1", "mp-0"), workerYAML("mp-0", "v1.32.1")),
}, Check: reportRefusals(machinePoolNotSettledID, func(c *Change, out *model.Sink) {
	if c.hadPoolOfKind(MachinePool) {
		c.noteUnknownStability(out)
		c.noteMissingKubelets(out)
	}
})}
