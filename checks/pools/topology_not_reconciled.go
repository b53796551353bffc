package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// topologyCondition returns the Cluster's TopologyReconciled condition and its meaning for the pool. A
// wait for the ClusterClass counts as a failure once it has lasted too long.
func (p *Pool) topologyCondition() (health.Condition, conditions.TopologyState) {
	if !p.inTopology() {
		return health.Condition{}, conditions.TopologyWorks
	}

	c := conditions.Of(p.cluster).Get(conditions.TopologyReconciled)
	state := conditions.ClassifyTopology(c)
	if state == conditions.TopologyAwaitsClass && p.isOlderThanTopologyLimit(c) {
		state = conditions.TopologyFails
	}
	return c, state
}

// topologyFaults returns why edits of the Cluster do not reach the pool. A fault blocks the pool at
// once (Blocks) only if its upgrade is waiting: a rollout that has already reached the pool continues
// without the topology controller. Other faults count after a time (Limit), or are only reported
// (Advisory).
func (p *Pool) topologyFaults() []health.Fault {
	c, status := p.topologyCondition()
	fault := health.Fault{Step: health.ApplyClass, Object: p.cluster, Condition: c}
	isNextToUpgrade := p.upgradeIsOnlyInTopology() && len(p.WaitingFor) == 0
	heldByPause := status == conditions.TopologyPaused && isNextToUpgrade
	switch {
	case status == conditions.TopologyFails && p.upgradeIsOnlyInTopology():
		fault.Blocks = ByTopology
	case status == conditions.TopologyFails:
		fault.Limit = health.TopologyLimit
	case heldByPause && isStatusCurrent(p.cluster):
		fault.Step = health.Unpause
		fault.Blocks = ByPause
	case status == conditions.TopologyHookBlocks && isNextToUpgrade:
		fault.Step = health.LifecycleHooks
		fault.Blocks = ByHook
	case status == conditions.TopologyHookBlocks && p.isOlderThanTopologyLimit(c):
		fault.Step = health.LifecycleHooks
		fault.Advisory = true
	default:
		return nil
	}
	return []health.Fault{fault}
}

var topologyNotReconciled = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/topology-not-reconciled", Severity: model.Warning,
	Title: "The Cluster's topology is not reconciled",
	Why: "Cluster API's topology controller applies a Cluster's spec.topology and its ClusterClass to the Cluster's pools. " +
		"While this controller fails, or a lifecycle hook blocks it, your changes may not reach a pool. " +
		"The pool looks up to date, but can start to roll as soon as the cause is fixed.",
	Fix:    "Fix the cause named in the Cluster's TopologyReconciled condition.",
	Source: "Cluster API condition TopologyReconciled of Clusters",
	Fails: example(sampleControlPlane, "name: cp}}\n---", "name: cp}, topology: {version: v1.33.1}}\n"+
		"status: {conditions: [{type: TopologyReconciled, status: \"False\", reason: ReconcileFailed, message: failed to apply patches}]}\n---"),
	Passes: example(sampleControlPlane),
}, Check: func(p *Pool, out *model.Sink) {
	hasOwnFinding := slices.ContainsFunc(p.health.Blockers, func(b health.Blocker) bool { return b.Object == p.cluster })
	reportedAsBlocker := p.isInState(Blocked) && hasOwnFinding
	if p.isInState(Deleting) || reportedAsBlocker {
		return
	}
	for _, problem := range p.health.Ruled(health.ApplyClass, health.LifecycleHooks) {
		out.Report(p.health.Finding(problem, "changes to Cluster "+p.Cluster+" may not have reached this pool: "+problem.Message))
	}
}}

// isOlderThanTopologyLimit reports whether a condition has had its status for longer than a normal
// step of a rollout takes.
func (p *Pool) isOlderThanTopologyLimit(c health.Condition) bool {
	return p.timer.Reached(c.Changed.Add(p.fleet.Clock.Limit(health.TopologyLimit)))
}
