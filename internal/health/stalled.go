package health

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var stalledRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/stalled", Severity: model.Warning,
	Title: "A pool has made no progress for a long time",
	Why: "The pool still has machines to create, update or delete, but makes no progress, and no controller reports why. Often a controller is not running. " +
		"If no more specific time limit applies, this rule reports the pool after two hours in which no machine was created or deleted and no condition changed. " +
		"While a condition is failing, the limit is one hour.",
	Fix: "Read the status conditions that the finding lists for a hint at the cause. Then check that the controllers of Cluster API, the provider and HyperShift are running, and read their logs. " +
		"For an in-place update of a NodePool, the machineconfiguration.openshift.io annotations of its nodes show how far each node has got.",
	Source: "Timestamps and conditions of the pool, its MachineSets and its Machines",
	Fails:  example("  replicas: 1\n  selector", "  replicas: 2\n  selector", "conditions: []", `conditions: [{type: ScalingUp, status: "True", lastTransitionTime: "2026-09-20T07:00:00Z"}]`),
	Passes: example(),
}, Check: reportFirstOfKind(steps.Stalled)}
