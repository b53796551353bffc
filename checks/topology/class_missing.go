package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// isClassMissing reports whether the class certainly does not exist.
func (c *Change) isClassMissing() bool {
	return c.class == nil && c.inventory.base != nil && c.inventory.base.Complete(model.ClusterClassKind, c.New.class.namespace)
}

var classMissing = Rule{Meta: model.Meta{
	ID: "topology/class-missing", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "The Cluster's ClusterClass does not exist",
	Why: "Cluster API refuses an update of a Cluster whose ClusterClass it cannot find. It accepts a new Cluster with a warning, and waits for the ClusterClass before it creates machines. " +
		"Manifests may be incomplete, so this rule reports a missing ClusterClass only with --base live, or if the base has a saved list of all ClusterClasses.",
	Fix:    "Apply the ClusterClass first, or correct the name and namespace in the Cluster's spec.topology.classRef.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0"), classList("another")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0"), classList(sampleClass)),
}, Check: func(c *Change, out *model.Sink) {
	if c.New.class.name == "" {
		f := c.newFinding(c.New.class.field, "spec.topology names no ClusterClass")
		f.Position = c.New.At(c.New.topology)
		out.Report(withAdvice(f, "set spec.topology.classRef.name to the name of a ClusterClass"))
		return
	}
	if !c.isClassMissing() {
		return
	}
	f := c.newFinding(c.New.class.field, "ClusterClass %s does not exist, so Cluster API would refuse this update of the Cluster", c.New.class)
	if c.Kind == Create {
		f = c.newFinding(c.New.class.field, "ClusterClass %s does not exist, so Cluster API would accept the new Cluster with a warning, and wait for the ClusterClass", c.New.class)
		f.Severity = model.Warning
	}
	out.Report(withAdvice(f, "apply the ClusterClass first, or correct its name and namespace in the Cluster's spec.topology"))
}}
