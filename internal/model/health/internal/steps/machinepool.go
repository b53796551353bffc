package steps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// poolBootstrapData judges the one bootstrap config of a MachinePool, if no condition mirrors it.
func poolBootstrapData(p *Pool, earlier List) List {
	created := p.Pool.Find("status", "initialization", "bootstrapDataSecretCreated")
	if !poolspec.IsFalse(created) || p.Empty {
		return nil
	}

	mirrored := p.Pool.Condition("BootstrapConfigReady", "BootstrapReady").Type != ""
	if mirrored || earlier.explainSummaries() {
		return nil
	}

	u := Unmet{Step: BootstrapData, Object: p.Pool, Kind: Stalled, explainsSummaries: true}
	u.Condition = tree.Condition{Reason: NoProgress, Message: "it has no bootstrap data", Value: created}

	k := startClock(tree.Latest(p.Pool.Created, p.ClusterReady()))
	k.observeSubtree(p.Pool.BootstrapConfig)
	since, state := k.judge(p.Clock, limits.PoolMachines.Duration(), limits.InfrastructureFault)

	u.Since = since
	if state == Late {
		u.State = Late
		u.Causes = p.Chains().FromResponsible(p.Pool.BootstrapConfig, u.Condition, k.succeeded)
	}
	return List{u}
}

// instancesWithoutNodes judges the instances of a MachinePool that have no Node, if no Machine or
// condition shows them. ReplicasReady stays True until the first has joined.
func instancesWithoutNodes(p *Pool, earlier List) List {
	instances := p.Pool.Find("spec", "providerIDList")
	lacking := len(instances.Items()) - len(p.Pool.Find("status", "nodeRefs").Items())
	if lacking <= 0 || p.Availability != tree.Unavailable {
		return nil
	}

	if len(p.Machines) > 0 || earlier.explainSummaries() {
		return nil
	}
	if slices.ContainsFunc(p.Pool.Abnormal(), tree.Condition.False) {
		return nil // ownerCondition judges that
	}

	requested := p.SpecWritten()
	if requested.IsZero() {
		return nil // the pool may have been scaled a moment ago
	}

	since := tree.Latest(requested, tree.LastActivity(p.Owners...))
	return List{{
		Step:      JoinNode,
		Object:    p.Pool,
		Condition: tree.Condition{Reason: NoProgress, Message: "no Node has joined for " + plural.Count(lacking, "instance"), Value: instances},
		Since:     since,
		State:     lateOr(p.late(since, limits.PoolMachines), InTime),
		Kind:      Stalled,
		Effect:    ProvesWork,
		Situation: InstancesWithoutNodes,
	}}
}
