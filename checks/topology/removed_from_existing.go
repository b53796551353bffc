package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var topologyRemoved = Rule{Meta: model.Meta{
	ID: "topology/removed-from-existing", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology, NeedsBase: true,
	Title:  "spec.topology is removed from an existing Cluster",
	Why:    "Cluster API's webhook refuses to remove spec.topology, so a Cluster that uses a ClusterClass cannot be turned into a Cluster without one.",
	Fix:    "Keep spec.topology in the Cluster's manifest.",
	Source: "webhook of Cluster API main",
	Fails:  example(sampleArgs, []string{clusterWithoutTopology}, cluster("v1.31.4", "md-0").stored()),
	Passes: updateExample(cluster("v1.31.4", "md-0"), cluster("v1.31.4", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	if c.topologyRemoved {
		out.Report(withAdvice(c.newFinding(c.New.Get("spec"), "spec.topology cannot be removed from an existing Cluster"), "keep spec.topology"))
	}
}}
