package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// topologyFaults tells the health assessment why edits of the Cluster do not reach the pool. That blocks
// the pool only if it waits for a new version: a rollout that has already reached the pool's spec
// continues without the topology controller.
func (p *Pool) topologyFaults() []health.Fault {
	c, state := p.topologyCondition()
	awaitsVersion := p.upgradeIsOnlyInTopology()
	isNextToUpgrade := awaitsVersion && len(p.WaitingFor) == 0

	var fault health.Fault
	switch {
	case state == conditions.TopologyFails && awaitsVersion:
		fault = health.Fault{Step: health.ApplyClass, Blocks: ByTopology}
	case state == conditions.TopologyFails:
		// The pool needs nothing now, so the failure affects its health only after a time limit.
		fault = health.Fault{Step: health.ApplyClass, Limit: health.TopologyLimit}
	case state == conditions.TopologyPaused && isNextToUpgrade && isStatusCurrent(p.cluster):
		fault = health.Fault{Step: health.Unpause, Blocks: ByPause}
	case state == conditions.TopologyHookBlocks && isNextToUpgrade:
		fault = health.Fault{Step: health.LifecycleHooks, Blocks: ByHook}
	case state == conditions.TopologyHookBlocks && p.isOlderThanTopologyLimit(c):
		// The hook is not what this pool waits for, so it is reported without affecting the pool's health.
		fault = health.Fault{Step: health.LifecycleHooks, Advisory: true}
	case state == conditions.TopologyUnrecognized:
		// It may be a normal phase, so it is reported without affecting the pool's health.
		fault = health.Fault{Step: health.ApplyClass, Advisory: true}
	default:
		return nil
	}
	fault.Object, fault.Condition = p.cluster, c
	return []health.Fault{fault}
}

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

// isOlderThanTopologyLimit reports whether a condition has had its status for longer than a normal
// step of a rollout takes.
func (p *Pool) isOlderThanTopologyLimit(c health.Condition) bool {
	return p.timer.Reached(c.Changed.Add(p.input.Clock.Limit(health.TopologyLimit)))
}
