package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var gateOff = Rule{Meta: model.Meta{
	ID: "topology/gate-off", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByTopology,
	Title:  "The ClusterTopology feature gate is disabled",
	Why:    "Cluster API's webhook refuses every Cluster that has spec.topology while the feature gate ClusterTopology is off. The feature gate is off by default before Cluster API v1.15.",
	Fix:    "Enable ClusterTopology in the Cluster API controllers, or do not use spec.topology.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  example(createArgs+" --feature-gates ClusterTopology=false", []string{cluster("v1.32.1").manifest()}),
	Passes: example(createArgs+" --feature-gates ClusterTopology=true", []string{cluster("v1.32.1").manifest()}),
}, Check: func(c *Change, out *model.Sink) {
	if c.Gates.isOff(TopologyGate) {
		out.Report(withAdvice(c.newFinding(c.New.topology, "Cluster API refuses a Cluster with spec.topology while the feature gate %s is off", TopologyGate), "enable the feature gate in the Cluster API controllers"))
	}
}}
