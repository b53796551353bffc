package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// observeSummary chooses the time limit for a pool's condition that summarizes its machines, such as
// MachinesReady. In a healthy rollout one machine after the other is not ready, so the condition stays
// False. Its limit therefore restarts whenever a Machine changes.
//
// unmet has that condition, and earlier has the other problems that were found in the pool so far.
func observeSummary(in *Input, unmet Unmet, earlier UnmetList) observation {
	unmet.Since = summaryStart(in, unmet.Since)
	if conditions.IsFailure(unmet.Condition) {
		return observation{unmet: unmet, limit: after(limits.PoolCondition.Duration()), explain: withPoolCausesOrStalled}
	}

	hasWork := hasPendingWork(in, earlier) // machines have to be created, replaced or removed
	if hasWork || mayAwaitUnseenMachine(in) {
		// It is also progress if a condition of the pool, its infrastructure or a MachineSet became healthy.
		unmet.Since = timestamps.Latest(unmet.Since, lastSuccess(in.Tree.PoolLevelObjects))
	}

	machinesAreSettled := !hasWork && !isChangingOrUnavailable(in, earlier)
	var limit time.Duration
	switch {
	case in.Tree.IsRollingOut():
		limit = limits.RolloutSummary.Duration()
	case awaitsFirstInstance(in, unmet):
		limit = limits.Instance.Duration()
	case machinesAreSettled && isClusterAPIPoolNotReady(in, unmet):
		// The replica counts are right, so no booting machine explains it. It would block the next rollout.
		unmet.ReportAs = Blocking
		return observation{unmet: unmet, limit: after(limits.PoolCondition.Duration()), explain: withPoolCauses}
	default:
		limit = summaryLimit(in, earlier)
	}
	return observation{unmet: unmet, limit: after(limit), explain: withPoolCausesOrStalled}
}

// mayAwaitUnseenMachine reports whether only a message in unknown words could tell a new Machine from a broken one.
func mayAwaitUnseenMachine(in *Input) bool {
	return !in.Tree.InputHasAllMachines && in.Tree.ClusterAPIPool.Condition("MachinesReady").QuotesNoCondition()
}

// awaitsFirstInstance reports whether a NodePool has no machine yet, and its provider says why the
// instances are missing. The summary then covers only that one step.
func awaitsFirstInstance(in *Input, unmet Unmet) bool {
	providerGivesReason := unmet.Condition.Type == "AllMachinesReady" && unmet.Step == CreateInstance && !conditions.HasGenericReason(unmet.Condition)
	if !providerGivesReason || in.Tree.HasAvailableMachines() {
		return false
	}

	// The usual limit for an instance is too short on bare metal, and in a cluster that may be new.
	mayBeNewCluster := in.Tree.ParentCluster == nil || in.Tree.DuringClusterStartup(unmet.Since)
	return !in.Tree.IsBareMetal() && !mayBeNewCluster
}

// isClusterAPIPoolNotReady reports whether an overall condition such as Ready is False on the Cluster API
// object. That is the pool itself, or the MachineDeployment or MachineSet behind a NodePool.
func isClusterAPIPoolNotReady(in *Input, unmet Unmet) bool {
	if unmet.Object != in.Tree.ClusterAPIPool {
		return false
	}
	return unmet.Condition.Role() == conditions.Summary && unmet.Condition.False()
}

// summaryStart returns since when a summary condition has been abnormal with no change in the machines.
func summaryStart(in *Input, changed time.Time) time.Time {
	start := timestamps.Latest(changed, tree.LastActivity(in.Tree.Machines...), in.Tree.Pool.WatchSawProgressAt)

	// A NodePool's summaries stay False from the time it is scaled to zero until it has a node again.
	mayHaveBeenEmpty := in.Tree.IsNodePool() && !in.Tree.HasAvailableMachines()
	if ready := in.Tree.ReadinessCondition(); mayHaveBeenEmpty && ready.False() {
		start = timestamps.Latest(start, ready.Changed)
	}
	return start
}

// summaryLimit returns the time limit of a summary condition, which must cover all steps of a machine's
// creation.
func summaryLimit(in *Input, earlier UnmetList) time.Duration {
	hostsNotInInput := in.Tree.IsBareMetal() && !in.Tree.InputHasAllMachines
	if hostsNotInInput && hasPendingWork(in, earlier) {
		return limits.BareMetalSummary.Duration() + in.Tree.MinReady()
	}
	return limits.Summary.Duration() + in.Tree.MinReady()
}
