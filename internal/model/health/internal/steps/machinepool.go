package steps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// poolBootstrapData returns an unmet step (unfinished work) if a MachinePool has no bootstrap data,
// unless a condition or one of the steps found so far (earlier) reports that. The step is overdue after
// a time limit.
func poolBootstrapData(p *Pool, earlier List) List {
	created := p.Pool.Find("status", "initialization", "bootstrapDataSecretCreated")
	if !poolspec.IsFalse(created) || p.WantsNoMachines {
		return nil
	}

	hasCondition := p.Pool.Condition("BootstrapConfigReady", "BootstrapReady").Type != ""
	if hasCondition || earlier.explainsPoolStatus() {
		return nil
	}

	u := Unmet{Step: BootstrapData, Object: p.Pool, Kind: Stalled, explainsPoolStatus: true}
	u.Condition = tree.Condition{Reason: NoProgress, Message: "it has no bootstrap data", Value: created}

	times := newStepTimes(tree.Latest(p.Pool.CreatedAt, p.ClusterReadyAt()))
	times.observeSubtree(p.Pool.BootstrapConfig)
	since, state := times.evaluate(p.Clock, limits.PoolMachines.Duration(), limits.InfrastructureFault)

	u.Since = since
	if state == Overdue {
		u.State = Overdue
		u.Causes = p.ChainReader().ChainOrNoReason(p.Pool.BootstrapConfig, u.Condition, times.lastSuccessAt)
	}
	return List{u}
}

// instancesWithoutNodes evaluates the instances of a MachinePool that have no Node, if no Machine or
// condition shows them. ReplicasReady stays True until the first has joined.
func instancesWithoutNodes(p *Pool, earlier List) List {
	instances := p.Pool.Find("spec", "providerIDList")
	lacking := len(instances.Items()) - len(p.Pool.Find("status", "nodeRefs").Items())
	if lacking <= 0 || p.Availability != tree.Unavailable {
		return nil
	}

	if len(p.Machines) > 0 || earlier.explainsPoolStatus() {
		return nil
	}
	if slices.ContainsFunc(p.Pool.AbnormalConditions(), tree.Condition.False) {
		return nil // evaluatePoolCondition handles that
	}

	requested := p.SpecWrittenAt()
	if requested.IsZero() {
		return nil // the pool may have been scaled a moment ago
	}

	since := tree.Latest(requested, tree.LastActivity(p.PoolLevelObjects...))
	return List{{
		Step:      JoinNode,
		Object:    p.Pool,
		Condition: tree.Condition{Reason: NoProgress, Message: "no Node has joined for " + plural.Count(lacking, "instance"), Value: instances},
		Since:     since,
		State:     overdueOr(p.isOverdue(since, limits.PoolMachines), WithinLimit),
		Kind:      Stalled,
		Effect:    ImpliesWork,
		Situation: InstancesWithoutNodes,
	}}
}
