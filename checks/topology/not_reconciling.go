package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

var notReconciling = Rule{Meta: model.Meta{
	ID: "topology/not-reconciling", Severity: model.Warning,
	Title: "The Cluster's topology is already failing to reconcile",
	Why: "The Cluster's condition TopologyReconciled reports an error. " +
		"While Cluster API's topology controller fails, it applies no changes: the API server accepts your change, but nothing happens to the machines. A new Kubernetes version rarely fixes the existing error.",
	Fix:    "First fix the error that the Cluster's condition TopologyReconciled reports.",
	Source: "condition TopologyReconciled of Cluster API v1.14.2",
	Fails:  updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0").withStatus(exampleFailingStatus)),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0").withStatus(strings.NewReplacer("False", "True", "ReconcileFailed", "ReconcileSucceeded").Replace(exampleFailingStatus))),
}, Check: func(c *Change, out *model.Sink) {
	if c.Kind == Unchanged && !c.classInInput {
		return
	}
	failed, ok := c.Old.reconcileFailure()
	if !ok {
		return
	}
	f := c.newFinding(c.New.topology, "Cluster API is failing to reconcile the Cluster's topology, so this change would not take effect until the following error is fixed: %s", excerpt(mask.Message(failed.Get("message").Text())))
	f.Related = []model.Related{{Position: c.Old.At(failed), Message: "the condition " + conditions.TopologyReconciled}}
	out.Report(withAdvice(f, "first fix the error that the Cluster's condition TopologyReconciled reports, unless this change is the fix"))
}}

const exampleFailingStatus = `status:
  conditions:
  - type: TopologyReconciled
    status: "False"
    reason: ReconcileFailed
    message: "error computing the desired state of the Cluster topology: failed to apply patches"
`

// topologyConditions returns TopologyReconciled from status and from status.v1beta2. Either may be zero.
func (c *Cluster) topologyConditions() []conditions.Condition {
	return []conditions.Condition{
		conditions.Read(c.Get("status", "conditions")).Get(conditions.TopologyReconciled),
		conditions.Read(c.Get("status", "v1beta2", "conditions")).Get(conditions.TopologyReconciled),
	}
}

// reconcileFailure returns TopologyReconciled if it reports a failure, as opposed to a waiting upgrade.
func (c *Cluster) reconcileFailure() (model.Value, bool) {
	for _, condition := range c.topologyConditions() {
		state := conditions.ClassifyTopology(condition)
		failed := state == conditions.TopologyFails || state == conditions.TopologyAwaitsClass
		if condition.False() && failed {
			return condition.Value, true
		}
	}
	return model.Value{}, false
}

// excerpt shortens a controller's message to one line of limited length.
func excerpt(text string) string {
	const longest = 300
	text = strings.Join(strings.Fields(text), " ")
	if runes := []rune(text); len(runes) > longest {
		return string(runes[:longest]) + "..."
	}
	return text
}
