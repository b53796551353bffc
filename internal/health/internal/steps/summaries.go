package steps

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// poolConditionStep returns the unmet step, if any, behind an abnormal condition of a pool or
// MachineSet. Users often dump a pool without its Machines, and such a condition is then all there is:
//
//	type: AllMachinesReady
//	status: "False"
//	reason: InstanceStopped
//
// This gives the step CreateInstance, which is overdue 10 minutes after the condition changed. earlier
// has the unmet steps that were already found for the pool, which the condition may merely repeat.
func poolConditionStep(in *Input, o *tree.Object, c tree.Condition, earlier UnmetList) []observation {
	observed, matters := observePoolCondition(in, o, c, earlier)
	if !matters {
		return nil
	}

	// A pool and its MachineSets repeat each other, so only the first of them is listed as a blocker.
	hasBlocker := earlier.AnyOverdueOrBlocking(func(other Unmet) bool { return other.ReportAs == Blocking && in.Tree.IsPoolLevel(other.Object) })
	if hasBlocker && observed.unmet.ReportAs == Blocking {
		observed.unmet.ReportAs = Unhealthy
	}
	return []observation{observed}
}

// observePoolCondition chooses the step and the time limit for a condition.
func observePoolCondition(in *Input, o *tree.Object, c tree.Condition, earlier UnmetList) (observed observation, matters bool) {
	isMereWait := !conditions.IsFailure(c) && !isPreflight(c)
	if isMereWait && !c.HasTime() {
		return observation{}, false // a wait without a lastTransitionTime cannot be overdue
	}
	if conditions.TracksRolloutOrScaling(c) {
		return observation{}, false // RollingOut and the like are a problem only if the whole pool stalls
	}

	unmet := Unmet{Step: stepOfCondition(in, o, c), Object: o, Condition: c, Since: timestamps.Latest(c.Changed, o.CreatedAt), ReportAs: Unhealthy}
	switch c.Role() {
	case conditions.Validation, conditions.ClusterValidation:
		return observeInvalidSetting(unmet), true
	case conditions.ControlPlanePreflight: // It must be True before the control plane adds or removes a member.
		if earlier.anyExplainsPoolStatus() {
			return observation{}, false
		}
		return observeUnhealthyMembers(in, unmet, earlier), true
	default:
		return observeReadiness(in, unmet, earlier)
	}
}

// stepOfCondition returns the step that a pool's condition is about. In v1beta2, its message quotes the
// Machines' conditions in lines such as "* NodeHealthy: ...". Several cases can match, so the most
// specific evidence comes first.
func stepOfCondition(in *Input, o *tree.Object, c tree.Condition) Step {
	ofMachines := c.Role() == conditions.MachineSummary // It aggregates conditions of the pool's Machines.

	switch {
	// These identify a single step, whatever the message quotes.
	case c.Type == "ValidGeneratedPayload":
		return ServePayload
	case conditions.AllReasonsAreDrains(c):
		return Drain
	case ofMachines && c.Reason == "NotFound":
		return CreateMachine

	// A Machine needs bootstrap data, an instance and a Node, in that order. A message may quote all
	// three, and the first is what the others wait for.
	case c.Type == "BootstrapReady", c.Type == "BootstrapConfigReady", conditions.MessageQuotes(c, "BootstrapConfigReady"):
		return BootstrapData
	case o == in.Tree.Infrastructure, c.Type == "InfrastructureReady", conditions.MessageQuotes(c, "InfrastructureReady"):
		return CreateInstance
	case c.Type == "AllNodesHealthy", c.Type == "ReplicasReady", conditions.MessageQuotes(c, "NodeHealthy"), ofMachines && c.LostNode():
		return JoinNode

	// Nothing names a step, so only what the condition covers is left.
	case c.Type == "AllMachinesReady": // A NodePool reports its Nodes separately, in AllNodesHealthy.
		return CreateInstance
	case ofMachines:
		return MachineConditions
	case c.Role() == conditions.Summary: // It aggregates other conditions of the same object.
		return ReachDesiredReplicas
	}
	return PoolConditions
}

// observeInvalidSetting handles a failed validation, such as ValidPlatformConfig. Few of them keep
// machines from starting.
func observeInvalidSetting(unmet Unmet) observation {
	c := unmet.Condition
	unmet.ReportAs = Invalid // selects the finding

	neededByMachines := c.Type == "ValidGeneratedPayload" || c.Type == "CertificatesAvailable"
	if !neededByMachines {
		unmet.PoolEffect = BlocksNothing // It never makes a rollout Stuck.
	}

	limit := limits.PoolCondition
	if c.Role() == conditions.ClusterValidation {
		limit = limits.HostedCluster // a new hosted cluster fails these checks while it starts
	}
	return observation{unmet: unmet, limit: after(limit.Duration())}
}

// observeUnhealthyMembers handles a condition such as EtcdClusterHealthy. That fails briefly whenever a
// member joins or leaves, so each change of a Machine restarts the limit.
func observeUnhealthyMembers(in *Input, unmet Unmet, earlier UnmetList) observation {
	unmet.ReportAs = Blocking
	unmet.SpecialCase = UnhealthyControlPlane // selects the advice
	unmet.Causes = failedPrerequisiteOf(unmet)
	unmet.Since = timestamps.Latest(unmet.Since, tree.LastActivity(in.Tree.Machines...))
	return observation{unmet: unmet, limit: after(membersLimit(in, earlier))}
}

// failedPrerequisiteOf returns the cause of a control plane's failing components if that is another of
// its conditions, such as the one about etcd.
func failedPrerequisiteOf(unmet Unmet) []chain.Link {
	if chain.IsFailedPrerequisite(unmet.Condition) {
		return nil
	}
	for _, c := range unmet.Object.AbnormalConditions() {
		if chain.IsFailedPrerequisite(c) {
			return []chain.Link{chain.ConditionLink(unmet.Object.Object, c)}
		}
	}
	return nil
}
