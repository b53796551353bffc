package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// slowDeletionThreshold is when Cluster API mentions a Machine's deletion in the pool's conditions.
const slowDeletionThreshold = 15 * time.Minute

// poolLevelSteps returns the unfinished work (unmet steps) that the pool, its MachineSets and its
// provider's object report. One failed instance shows on its Machine, its MachineSet and its pool, so
// whatever the steps that were found earlier already explain is left out.
func poolLevelSteps(in *Input, earlier UnmetList) UnmetList {
	found, active := pausedOrFailedObjects(in)
	for _, set := range in.Tree.Sets {
		if slices.Contains(active, set.Object) {
			found = append(found, selectorMismatch(set)...)
		}
	}
	known := append(slices.Clip(earlier), found...)
	return append(found, conditionSteps(in, active, known)...)
}

// pausedOrFailedObjects returns the steps of the pool-level objects that are paused or have failed for
// good. active are the other objects, whose controllers still keep their conditions up to date.
func pausedOrFailedObjects(in *Input) (found UnmetList, active []*tree.Object) {
	for _, o := range in.Tree.PoolLevelObjects {
		pause, skipOtherSteps := pauseOfObject(in, o)
		found = append(found, pause...)
		if skipOtherSteps {
			continue
		}

		if unmet, failed := terminalFailure(in, o); failed {
			found = append(found, unmet)
		} else {
			active = append(active, o)
		}
	}
	return found, active
}

// conditionSteps evaluates the abnormal conditions of the active objects. Each is compared with all
// steps before it, but only the new steps are returned.
func conditionSteps(in *Input, active []*tree.Object, earlier UnmetList) UnmetList {
	known := slices.Clip(earlier)

	// Conditions that name a blocker go first, because the others may only summarize them.
	var remaining UnmetList
	for _, o := range active {
		for _, c := range o.AbnormalConditions() {
			unmet := Unmet{Object: o, Condition: c, Since: c.Changed, ReportAs: Blocking}
			blockers, isBlocker := blockingCondition(in, unmet, known)
			known = append(known, blockers...)
			if !isBlocker && !in.Tree.HasDedicatedRule(o, c) {
				remaining = append(remaining, unmet)
			}
		}
	}

	for _, unmet := range remaining {
		known = append(known, evaluatePoolCondition(in, unmet.Object, unmet.Condition, known)...)
	}
	return known[len(earlier):]
}

// blockingCondition evaluates a condition that says why the pool cannot continue, such as a slow drain
// or a failed preflight check. isBlocker is false for other conditions. A blocker that an earlier
// step already reports gives no new step.
func blockingCondition(in *Input, unmet Unmet, earlier UnmetList) (found UnmetList, isBlocker bool) {
	c := unmet.Condition
	unmet.explainsPoolStatus = true // the pool's other conditions and counters only repeat a blocker

	// Without Machines in the input, a drain shows only in the message of the pool's condition.
	if drained, isSlow := drainInSummary(in, unmet); isSlow {
		return UnmetList{drained}, true
	}

	switch {
	case c.Type == "RollingOut" && c.Reason == "RolloutBlocked":
		return UnmetList{blockedUpdate(unmet).overdueAfter(in.Clock, limits.Blocked.Duration())}, true

	case awaitsRolloutDecision(c) && in.HasLasted(c, limits.PoolCondition):
		return UnmetList{blockedUpdate(unmet).overdueAfter(in.Clock, limits.PoolCondition.Duration())}, true

	case c.DeletionOverdue() && len(in.Tree.Machines) == 0: // no Machine shows the deletion itself
		if !slowDeletionIsOverdue(in, c) {
			return nil, false
		}
		return UnmetList{overdueDeletion(unmet)}, true

	case c.Type == "MachineSetReady" && len(in.Tree.Sets) > 0:
		return nil, false // a MachineDeployment's copy of what its MachineSet reports

	case c.ScalingBlocked():
		return blockedScaling(in, unmet, earlier), true
	}
	return nil, false
}

// overdueDeletion attributes a slow deletion to the drain. If the message names no obstacle, the advice
// asks for the Machines instead.
func overdueDeletion(unmet Unmet) Unmet {
	unmet.Step = Drain
	unmet.ReportAs = Unhealthy
	unmet.State = Overdue
	if conditions.ParseDrainMessage(unmet.Condition.Message).Obstacle == conditions.NoDrainObstacle {
		unmet.SpecialCase = OverdueDeletion
	}
	return unmet
}

func awaitsRolloutDecision(c tree.Condition) bool {
	return c.Type == "RollingOut" && c.Reason == "WaitingForRolloutDecision"
}

// blockedUpdate classifies a rollout that the controller holds back. The pool then has work left, even if
// its counters look complete.
func blockedUpdate(unmet Unmet) Unmet {
	unmet.Step = UpdateMachines
	unmet.PoolEffect = ProvesPendingWork
	unmet.State = BlockingWithinLimit
	return unmet
}

// slowDeletionIsOverdue evaluates a condition that says that a Machine has been deleting for over 15
// minutes, but not for how long.
func slowDeletionIsOverdue(in *Input, c tree.Condition) bool {
	limit := deletionLimit(in.Tree.MachineSpec(), Drain)
	if in.Tree.IsBareMetal() {
		limit = max(limit, limits.BareMetal.Duration())
	}
	messageProvesIt := in.Clock.EffectiveLimit(limit) <= slowDeletionThreshold
	return messageProvesIt || in.Clock.IsOverdue(c.Changed, limit)
}
