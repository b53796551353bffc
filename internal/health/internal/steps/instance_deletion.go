package steps

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// observeInstanceDeletion handles a wait for the provider to delete its objects. It also covers a
// Machine that reports no stage, for which only the finalizers show what remains.
func observeInstanceDeletion(in *Input, unmet Unmet, times stepTimes) observation {
	m := unmet.Object
	if unmet.HasRealCondition() {
		times.observe(m, conditions.List{unmet.Condition})
	}

	if providerObject := providerObjectBeingDeleted(unmet); providerObject != nil {
		times.observeSubtree(providerObject)
		unmet.Step = DeleteInstance
		unmet.Causes = in.ChainReader().CauseChainOf(providerObject, times.lastSuccessAt)
	}

	// A failure from before the deletion does not explain why the deletion hangs.
	if times.faultedAt.Before(m.DeletedAt) {
		times.hasFault = false
	}

	limit := limits.Deletion
	if in.Tree.IsBareMetal() {
		limit = limits.BareMetal
	}
	// If no condition reports the stage, describe the deletion by its age and finalizers.
	if !unmet.HasRealCondition() {
		unmet.Condition = in.ChainReader().PendingDeletion(m)
		if !times.hasFault {
			unmet.ReportAs = Stalled
			limit = limits.SilentMachine
		}
	}

	return observation{unmet: unmet, limit: times.limit(limit.Duration(), limits.MachineFault), listedAtOnce: times.hasFault}
}

// providerObjectBeingDeleted returns the bootstrap config or infrastructure object that a deletion waits for, or nil.
func providerObjectBeingDeleted(unmet Unmet) *tree.Object {
	part := unmet.Object.Infrastructure
	if unmet.Condition.Reason == "WaitingForBootstrapDeletion" {
		part = unmet.Object.BootstrapConfig
	}

	if part == nil {
		return nil
	}

	// Without a condition that names the step, only the part's own deletion shows it.
	if unmet.Step == DeleteInstance || part.Deleting {
		return part
	}
	return nil
}
