package steps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// poolBootstrapData returns an unmet step if a MachinePool has no bootstrap data, unless a condition or
// one of the steps found so far (earlier) reports that. The step is overdue after a time limit.
func poolBootstrapData(p *Pool, earlier List) List {
	created := p.Tree.Pool.Find("status", "initialization", "bootstrapDataSecretCreated")
	if !poolspec.IsFalse(created) || p.Tree.WantsNoMachines {
		return nil
	}

	hasCondition := p.Tree.Pool.Condition("BootstrapConfigReady", "BootstrapReady").Type != ""
	if hasCondition || earlier.explainsPoolStatus() {
		return nil
	}

	u := Unmet{Step: BootstrapData, Object: p.Tree.Pool, Kind: Stalled, explainsPoolStatus: true}
	u.Condition = tree.Condition{Reason: NoProgress, Message: "it has no bootstrap data", Value: created}

	times := newStepTimes(tree.Latest(p.Tree.Pool.CreatedAt, p.Tree.ClusterReadyAt()))
	times.observeSubtree(p.Tree.Pool.BootstrapConfig)
	since, state := times.evaluate(p.Clock, limits.PoolMachines.Duration(), limits.InfrastructureFault)

	u.Since = since
	if state == Overdue {
		u.State = Overdue
		u.Causes = p.ChainReader().ChainOrNoReason(p.Tree.Pool.BootstrapConfig, u.Condition, times.lastSuccessAt)
	}
	return List{u}
}

// instancesWithoutNodes evaluates the instances of a MachinePool that have no Node, if no Machine or
// condition shows them. ReplicasReady stays True until the first has joined.
func instancesWithoutNodes(p *Pool, earlier List) List {
	instances := p.Tree.Pool.Find("spec", "providerIDList")
	lacking := len(instances.Items()) - len(p.Tree.Pool.Find("status", "nodeRefs").Items())
	if lacking <= 0 || p.Tree.Availability != tree.Unavailable {
		return nil
	}

	if len(p.Tree.Machines) > 0 || earlier.explainsPoolStatus() {
		return nil
	}
	if slices.ContainsFunc(p.Tree.Pool.AbnormalConditions(), tree.Condition.False) {
		return nil // evaluatePoolCondition handles that
	}

	requested := p.Tree.SpecWrittenAt()
	if requested.IsZero() {
		return nil // the pool may have been scaled a moment ago
	}

	since := tree.Latest(requested, tree.LastActivity(p.Tree.PoolLevelObjects...))
	u := Unmet{
		Step:      JoinNode,
		Object:    p.Tree.Pool,
		Condition: tree.Condition{Reason: NoProgress, Message: "no Node has joined for " + plural.Count(lacking, "instance"), Value: instances},
		Since:     since,
		Kind:      Stalled,
		Effect:    ImpliesWork,
		Situation: InstancesWithoutNodes,
	}
	return List{u.withLimit(p.Clock, limits.PoolMachines.Duration())}
}
