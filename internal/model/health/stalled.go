package health

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
)

var stalledRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/stalled", Severity: model.Warning,
	Title:  "A pool has made no progress for a long time",
	Why:    "The pool has work left and no known blocker, but the object that owes the next step says nothing. Without a step to blame, the limit is two hours in which no machine was created or deleted and no condition changed, or one hour while a condition is failing.",
	Fix:    "Check the listed conditions, then check that the controllers of Cluster API, the provider and HyperShift are running and read their logs. For an in-place update of a NodePool, check the nodes' machineconfiguration.openshift.io annotations.",
	Source: "Timestamps and conditions of the pool, its MachineSets and its Machines",
	Fails:  example("  replicas: 1\n  selector", "  replicas: 2\n  selector", "conditions: []", `conditions: [{type: ScalingUp, status: "True", lastTransitionTime: "2026-09-20T07:00:00Z"}]`),
	Passes: example(),
}, Check: reportFirstOfKind(steps.Stalled)}
