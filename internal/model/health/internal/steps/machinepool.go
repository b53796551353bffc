package steps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// poolBootstrapData returns an unmet step if only status.initialization shows that a MachinePool has no
// bootstrap data. If a condition or an earlier step shows it too, that is reported instead.
func poolBootstrapData(in *Input, earlier UnmetList) UnmetList {
	created := in.Tree.Pool.Find("status", "initialization", "bootstrapDataSecretCreated")
	if !poolspec.IsFalse(created) || in.Tree.WantsNoMachines {
		return nil
	}

	hasCondition := in.Tree.Pool.Condition("BootstrapConfigReady", "BootstrapReady").Type != ""
	if hasCondition || earlier.explainsPoolStatus() {
		return nil
	}

	unmet := Unmet{Step: BootstrapData, Object: in.Tree.Pool, ReportAs: Stalled, explainsPoolStatus: true}
	unmet.Condition = tree.Condition{Reason: NoProgress, Message: "it has no bootstrap data", Value: created}

	times := newStepTimes(tree.Latest(in.Tree.Pool.CreatedAt, in.Tree.ClusterReadyAt()))
	times.observeSubtree(in.Tree.Pool.BootstrapConfig)
	since, state := times.evaluate(in.Clock, limits.PoolMachines.Duration(), limits.InfrastructureFault)

	unmet.Since = since
	if state == Overdue {
		unmet.State = Overdue
		unmet.Causes = in.ChainReader().CauseChainOrNoReason(in.Tree.Pool.BootstrapConfig, unmet.Condition, times.lastSuccessAt)
	}
	return UnmetList{unmet}
}

// instancesWithoutNodes evaluates the instances of a MachinePool that have no Node, if no Machine or
// condition shows them. ReplicasReady stays True until the first has joined.
func instancesWithoutNodes(in *Input, earlier UnmetList) UnmetList {
	instances := in.Tree.Pool.Find("spec", "providerIDList")
	lacking := len(instances.Items()) - len(in.Tree.Pool.Find("status", "nodeRefs").Items())
	if lacking <= 0 || in.Tree.Availability != tree.Unavailable {
		return nil
	}

	if len(in.Tree.Machines) > 0 || earlier.explainsPoolStatus() {
		return nil
	}
	if slices.ContainsFunc(in.Tree.Pool.AbnormalConditions(), tree.Condition.False) {
		return nil // evaluatePoolCondition handles that
	}

	requested := in.Tree.SpecWrittenAt()
	if requested.IsZero() {
		return nil // the pool may have been scaled a moment ago
	}

	since := tree.Latest(requested, tree.LastActivity(in.Tree.PoolLevelObjects...))
	unmet := Unmet{
		Step:        JoinNode,
		Object:      in.Tree.Pool,
		Condition:   tree.Condition{Reason: NoProgress, Message: "no Node has joined for " + plural.Count(lacking, "instance"), Value: instances},
		Since:       since,
		ReportAs:    Stalled,
		PoolEffect:  ProvesPendingWork,
		SpecialCase: InstancesWithoutNodes,
	}
	return UnmetList{unmet.overdueAfter(in.Clock, limits.PoolMachines.Duration())}
}
