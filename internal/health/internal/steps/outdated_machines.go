package steps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// blameOutdatedMachines makes outdated machines that are down the cause of a stuck rollout. They
// normally block nothing, as they are replaced anyway, so this applies only if the pool's summary
// conditions are the only other explanation.
func blameOutdatedMachines(in *Input, found UnmetList) UnmetList {
	if !found.AnyOverdueOrBlocking(isOutdatedAndDown) {
		return found
	}
	stuck := stuckSteps(in, found)
	if len(stuck) == 0 || stuck.AnyOverdueOrBlocking(func(unmet Unmet) bool { return !IsSummary(in, unmet) }) {
		return found
	}

	blamed := slices.Clone(found)
	for i, unmet := range blamed {
		switch {
		case isOutdatedAndDown(unmet):
			blamed[i].PoolEffect = BlocksWork
		case IsSummary(in, unmet):
			blamed[i].Step = ReachDesiredReplicas // the earliest step is blamed, and this one follows all steps of a machine
		}
	}
	return blamed
}

func isOutdatedAndDown(unmet Unmet) bool {
	if !unmet.Object.IsMachine() || unmet.PoolEffect != BlocksNothing {
		return false
	}
	return unmet.IsOverdue() && IsAtOrBefore(unmet.Step, JoinNode)
}

// IsSummary reports whether a step comes only from the pool's counters or a summary condition such as Ready.
func IsSummary(in *Input, unmet Unmet) bool {
	if !in.Tree.IsPoolLevel(unmet.Object) {
		return false
	}
	if unmet.Step == ReachDesiredReplicas {
		return true
	}
	role := unmet.Condition.Role()
	return role == conditions.Summary || role == conditions.MachineSummary
}
