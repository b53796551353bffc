package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// isClassMissing reports whether the class certainly does not exist.
func (c *Change) isClassMissing() bool {
	return c.class == nil && c.inventory.base != nil && c.inventory.base.Complete(classKind, c.New.class.namespace)
}

var classMissing = Rule{Meta: model.Meta{
	ID: "topology/class-missing", Severity: model.Error,
	Title:  "The ClusterClass does not exist",
	Why:    "An update of a Cluster whose ClusterClass cannot be found is refused; a new Cluster is accepted with a warning and waits. This check needs a live base or a list of all classes, because manifests may be incomplete.",
	Fix:    "Apply the ClusterClass first, or correct its name and namespace.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0"), classList("another")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0"), classList(sampleClass)),
}, Check: func(c *Change, out *model.Sink) {
	if c.New.class.name == "" {
		f := c.newFinding(c.New.class.field, "spec.topology names no ClusterClass")
		f.Position = c.New.At(c.New.topology)
		out.Report(withAdvice(f, "name the class in classRef.name"))
		return
	}
	if !c.isClassMissing() {
		return
	}
	f := c.newFinding(c.New.class.field, "ClusterClass %s does not exist: the update is refused", c.New.class)
	if c.Kind == Create {
		f = c.newFinding(c.New.class.field, "ClusterClass %s does not exist: the Cluster is accepted with a warning and waits for it", c.New.class)
		f.Severity = model.Warning
	}
	out.Report(withAdvice(f, "apply the ClusterClass first, or correct its name and namespace"))
}}
