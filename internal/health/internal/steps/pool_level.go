package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// slowDeletionThreshold is when Cluster API mentions a Machine's deletion in the pool's conditions.
const slowDeletionThreshold = 15 * time.Minute

// appendPoolLevelSteps adds the unfinished work (unmet steps) that the pool, its MachineSets and its
// provider's object report. One failed instance shows on its Machine, its MachineSet and its pool, so
// whatever the steps that were found earlier already explain is left out.
func appendPoolLevelSteps(in *Input, earlier UnmetList) UnmetList {
	found, active := pausedOrFailedObjects(in)
	for _, set := range in.Tree.Sets {
		if slices.Contains(active, set.Object) {
			found = append(found, selectorMismatch(set)...)
		}
	}
	return appendConditionSteps(in, appendObserved(in, earlier, found), active)
}

// pausedOrFailedObjects returns the steps of the pool-level objects that are paused or have failed for
// good. active are the other objects, whose controllers still keep their conditions up to date.
func pausedOrFailedObjects(in *Input) (found []observation, active []*tree.Object) {
	for _, o := range in.Tree.PoolLevelObjects {
		pause, skipOtherSteps := pauseOfObject(in, o)
		found = append(found, pause...)
		if skipOtherSteps {
			continue
		}

		if failure, failed := terminalFailure(in, o); failed {
			found = append(found, failure)
		} else {
			active = append(active, o)
		}
	}
	return found, active
}

// appendConditionSteps adds the abnormal conditions of the active objects. Each is compared with all
// steps before it.
func appendConditionSteps(in *Input, found UnmetList, active []*tree.Object) UnmetList {
	type objectCondition struct {
		object    *tree.Object
		condition tree.Condition
	}

	// Conditions that name a blocker go first, because the others may only summarize them.
	var remaining []objectCondition
	for _, o := range active {
		for _, c := range o.AbnormalConditions() {
			blockers, isBlocker := blockingCondition(in, o, c, found)
			found = appendObserved(in, found, blockers)
			if !isBlocker && !in.Tree.HasDedicatedRule(o, c) {
				remaining = append(remaining, objectCondition{object: o, condition: c})
			}
		}
	}

	for _, other := range remaining {
		found = appendObserved(in, found, poolConditionStep(in, other.object, other.condition, found))
	}
	return found
}

// blockingCondition evaluates a condition that says why the pool cannot continue, such as a slow drain
// or a failed preflight check. isBlocker is false for other conditions. A blocker that an earlier
// step already reports gives no new step.
func blockingCondition(in *Input, o *tree.Object, c tree.Condition, earlier UnmetList) (found []observation, isBlocker bool) {
	// Without Machines in the input, a drain shows only in the message of the pool's condition.
	if drained, isSlow := drainInSummary(in, blockerAt(Drain, o, c)); isSlow {
		return []observation{drained}, true
	}

	switch {
	case c.Type == "RollingOut" && c.Reason == "RolloutBlocked":
		return []observation{blockedUpdate(o, c, limits.Blocked)}, true

	case awaitsRolloutDecision(c) && in.HasLasted(c, limits.PoolCondition):
		return []observation{blockedUpdate(o, c, limits.PoolCondition)}, true

	case c.DeletionOverdue() && len(in.Tree.Machines) == 0: // no Machine shows the deletion itself
		if !slowDeletionIsOverdue(in, c) {
			return nil, false
		}
		return []observation{overdueDeletion(o, c)}, true

	case c.Type == "MachineSetReady" && len(in.Tree.Sets) > 0:
		return nil, false // a MachineDeployment's copy of what its MachineSet reports

	case c.ScalingBlocked(), mayAwaitControlPlane(in, c):
		return blockedScaling(in, o, c, earlier), true
	}
	return nil, false
}

// blockerAt returns the step that a condition says is blocked. The pool's other conditions and its
// counters only repeat such a blocker.
func blockerAt(step Step, o *tree.Object, c tree.Condition) Unmet {
	return Unmet{Step: step, Object: o, Condition: c, Since: c.Changed, ReportAs: Blocking, explainsPoolStatus: true}
}

// overdueDeletion attributes a slow deletion to the drain. If the message names no obstacle, the advice
// asks for the Machines instead.
func overdueDeletion(o *tree.Object, c tree.Condition) observation {
	unmet := blockerAt(Drain, o, c)
	unmet.ReportAs = Unhealthy
	if conditions.ParseDrainMessage(unmet.Condition.Message).Obstacle == conditions.NoDrainObstacle {
		unmet.SpecialCase = OverdueDeletion
	}
	return observation{unmet: unmet, limit: alreadyOverdue}
}

func awaitsRolloutDecision(c tree.Condition) bool {
	return c.Type == "RollingOut" && c.Reason == "WaitingForRolloutDecision"
}

// blockedUpdate classifies a rollout that the controller holds back. The pool then has work left, even if
// its counters look complete.
func blockedUpdate(o *tree.Object, c tree.Condition, limit limits.Limit) observation {
	unmet := blockerAt(UpdateMachines, o, c)
	unmet.PoolEffect = ProvesPendingWork
	return observation{unmet: unmet, limit: after(limit.Duration()), listedAtOnce: true}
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
