package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

var notReconciling = Rule{Meta: model.Meta{
	ID: "topology/not-reconciling", Severity: model.Warning,
	Title:  "The topology is already failing to reconcile",
	Why:    "While the topology controller fails, it applies nothing: the change is accepted and no step of it starts. A new version rarely fixes the existing error.",
	Fix:    "Fix the error in the TopologyReconciled condition first.",
	Source: "condition TopologyReconciled of Cluster API v1.14.2",
	Fails:  update(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0").reporting(failing)),
	Passes: update(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0").reporting(strings.NewReplacer("False", "True", "ReconcileFailed", "ReconcileSucceeded").Replace(failing))),
}, Check: func(c *Change, out *model.Sink) {
	if c.Kind == Unchanged && !c.classChanges {
		return
	}
	failed, ok := c.Old.failure()
	if !ok {
		return
	}
	f := c.find(c.New.topology, "the topology is failing to reconcile, and this change does not start until that is fixed: %s", excerpt(mask.Message(failed.Get("message").Text())))
	f.Related = []model.Related{{Position: c.Old.At(failed), Message: "the condition " + reconciled}}
	out.Report(fix(f, "fix the error in the condition first, unless this change fixes it"))
}}

const failing = `status:
  conditions:
  - type: TopologyReconciled
    status: "False"
    reason: ReconcileFailed
    message: "error computing the desired state of the Cluster topology: failed to apply patches"
`

const reconciled = conditions.TopologyReconciled

// topologyConditions returns TopologyReconciled from both lists of conditions. Either may be zero.
func (c *Cluster) topologyConditions() []conditions.Condition {
	return []conditions.Condition{
		conditions.Read(c.Get("status", "conditions")).Get(reconciled),
		conditions.Read(c.Get("status", "v1beta2", "conditions")).Get(reconciled),
	}
}

// failure finds the condition that says that the topology is not applied. Other
// reasons for False are upgrades that wait.
func (c *Cluster) failure() (model.Value, bool) {
	for _, condition := range c.topologyConditions() {
		state := conditions.ClassifyTopology(condition)
		failed := state == conditions.TopologyFails || state == conditions.TopologyAwaitsClass
		if condition.False() && failed {
			return condition.Value, true
		}
	}
	return model.Value{}, false
}

// excerpt is the beginning of a text of somebody else's, on one line.
func excerpt(text string) string {
	const longest = 300
	text = strings.Join(strings.Fields(text), " ")
	if runes := []rune(text); len(runes) > longest {
		return string(runes[:longest]) + "..."
	}
	return text
}
