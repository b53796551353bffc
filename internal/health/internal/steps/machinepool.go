package steps

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// HidesVersion reports whether a MachinePool asks for a version, and nothing shows which one its machines run.
// Cluster API then copies spec.replicas to status.upToDateReplicas, even during an upgrade.
func (in *Input) HidesVersion() bool {
	asksForVersion := in.Tree.IsMachinePool() && in.Tree.MachineSpec().Find("version").Text() != ""
	return asksForVersion && !in.Tree.WantsNoMachines && len(in.KubeletVersions) == 0
}

// poolBootstrapData returns an unmet step if only status.initialization shows that a MachinePool has no
// bootstrap data. If a condition or an earlier step shows it too, that is reported instead.
func poolBootstrapData(in *Input, earlier UnmetList) []observation {
	created := in.Tree.Pool.Find("status", "initialization", "bootstrapDataSecretCreated")
	if !poolspec.IsFalse(created) || in.Tree.WantsNoMachines {
		return nil
	}

	hasCondition := in.Tree.Pool.Condition("BootstrapConfigReady", "BootstrapReady").Type != ""
	explainedByEarlierStep := earlier.anyExplainsPoolStatus()
	if hasCondition || explainedByEarlierStep {
		return nil
	}

	unmet := Unmet{
		Step:               BootstrapData,
		Object:             in.Tree.Pool,
		Condition:          tree.Condition{Reason: NoProgress, Message: "it has no bootstrap data", Value: created},
		ReportAs:           Stalled,
		explainsPoolStatus: true, // Later checks need not report that the pool is not ready.
	}

	// The wait begins once the pool exists and its cluster is ready. The conditions of the bootstrap config,
	// and of the objects below it, show whether it has since advanced or failed.
	bootstrapConfig := in.Tree.Pool.BootstrapConfig
	times := newStepTimes(timestamps.Latest(in.Tree.Pool.CreatedAt, in.Tree.ClusterReadyAt()))
	times.observeSubtree(bootstrapConfig)
	limitWithoutProgress, limitWhileFailing := limits.PoolMachines.Duration(), limits.InfrastructureFault

	explain := func(in *Input, overdue Unmet) Unmet {
		// Quote what the bootstrap config reports, or else say that it gives no reason.
		overdue.Causes = in.ChainReader().CauseChainOrNoReason(bootstrapConfig, overdue.Condition, times.lastSuccessAt)
		return overdue
	}
	return []observation{{unmet: unmet, limit: times.limit(limitWithoutProgress, limitWhileFailing), explain: explain}}
}

// instancesWithoutNodes returns an unmet step if a MachinePool lists more instances than Nodes, and no
// Machine or condition shows that. The pool's conditions can all be True while no Node has joined yet.
func instancesWithoutNodes(in *Input, earlier UnmetList) []observation {
	instances := in.Tree.Pool.Find("spec", "providerIDList")
	lacking := len(instances.Items()) - len(in.Tree.Pool.Find("status", "nodeRefs").Items())
	hasTooFewAvailableMachines := in.Tree.Availability == tree.Unavailable
	if lacking <= 0 || !hasTooFewAvailableMachines {
		return nil
	}

	if len(in.Tree.Machines) > 0 || earlier.anyExplainsPoolStatus() {
		return nil
	}
	if slices.ContainsFunc(in.Tree.Pool.AbnormalConditions(), tree.Condition.False) {
		return nil // poolConditionStep handles that
	}

	requested := in.Tree.SpecWrittenAt()
	if requested.IsZero() {
		return nil // the pool may have been scaled a moment ago
	}

	since := timestamps.Latest(requested, tree.LastActivity(in.Tree.PoolLevelObjects...))
	unmet := Unmet{
		Step:        JoinNode,
		Object:      in.Tree.Pool,
		Condition:   tree.Condition{Reason: NoProgress, Message: "no Node has joined for " + plural.Count(lacking, "instance"), Value: instances},
		Since:       since,
		ReportAs:    Stalled,               // selects the finding
		PoolEffect:  ProvesPendingWork,     // once overdue, the pool is Stuck rather than Degraded
		SpecialCase: InstancesWithoutNodes, // selects the advice
	}
	return []observation{{unmet: unmet, limit: after(limits.PoolMachines.Duration())}}
}

// staleReplicaCount returns an unmet step if each instance of a MachinePool has a ready Node, but
// status.replicas has another number. Cluster API then sets ReplicasReady to False, just as it does
// for a missing Node.
func staleReplicaCount(in *Input, earlier UnmetList) []observation {
	c := in.Tree.Pool.Condition("ReplicasReady")
	if !c.False() || in.Tree.IsRollingOut() || earlier.anyExplainsPoolStatus() {
		return nil
	}
	if _, fails := chain.InstanceFailure(in.Tree.Infrastructure); fails || in.Tree.Pool.Condition("InfrastructureReady").False() {
		return nil // What the provider reports explains more.
	}

	status := in.Tree.Pool.Get("status")
	// Only the counter of v1beta1 is about Nodes.
	ready := cmp.Or(status.Find("deprecated", "v1beta1", "readyReplicas").Count(), status.Find("readyReplicas").Count())
	counted := status.Find("replicas").Count()
	if !tree.KnownUnequal(ready, counted) {
		return nil
	}
	instances := max(len(in.Tree.Pool.Find("spec", "providerIDList").Items()), len(status.Find("nodeRefs").Items()))
	mayAwaitInstance := *ready < *counted && tree.KnownUnequal(in.Tree.Counts.Desired, ready)
	if *ready < instances || mayAwaitInstance {
		return nil
	}

	message := fmt.Sprintf("it has %s, but status.replicas is %d", plural.Count(*ready, "ready Node"), *counted)
	unmet := Unmet{
		Step:               PoolConditions,
		Object:             in.Tree.Pool,
		Condition:          tree.Condition{Reason: "CountersDisagree", Message: message, Value: status.Get("replicas")},
		Since:              summaryStart(in, c.Changed),
		ReportAs:           Unhealthy,
		SpecialCase:        StaleReplicaCount,
		explainsPoolStatus: true,
	}
	return []observation{{unmet: unmet, limit: after(limits.Summary.Duration())}}
}
