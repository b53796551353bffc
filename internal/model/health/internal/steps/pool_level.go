package steps

import (
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// slowDeletionThreshold is when Cluster API mentions a Machine's deletion in the pool's conditions.
const slowDeletionThreshold = 15 * time.Minute

// poolLevelSteps returns the unmet steps of the pool, its MachineSets and its provider's object. It
// leaves out the failures that the earlier steps already report.
func poolLevelSteps(p *Pool, earlier List) List {
	found, active := pausedOrFailedObjects(p)
	for _, set := range p.Tree.Sets {
		if slices.Contains(active, set.Object) {
			found = append(found, selectorMismatch(set)...)
		}
	}
	return append(found, conditionSteps(p, active, append(slices.Clip(earlier), found...))...)
}

// pausedOrFailedObjects returns the steps of the pool-level objects that are paused or have failed for
// good. active are the other objects, whose controllers still keep their conditions up to date.
func pausedOrFailedObjects(p *Pool) (found List, active []*tree.Object) {
	for _, o := range p.Tree.PoolLevelObjects {
		pause, skipOtherSteps := pauseOfObject(p, o)
		found = append(found, pause...)
		if skipOtherSteps {
			continue
		}

		if u, failed := terminalFailure(p, o); failed {
			found = append(found, u)
		} else {
			active = append(active, o)
		}
	}
	return found, active
}

// conditionSteps evaluates the abnormal conditions of the active objects. Each is compared with all
// steps before it, but only the new steps are returned.
func conditionSteps(p *Pool, active []*tree.Object, earlier List) List {
	found := slices.Clip(earlier)

	// Conditions that name a blocker go first, because the others may only summarize them.
	var remaining List
	for _, o := range active {
		for _, c := range o.AbnormalConditions() {
			u := Unmet{Object: o, Condition: c, Since: c.Changed}
			blockers, isBlocker := blockingCondition(p, u, found)
			found = append(found, blockers...)
			if !isBlocker && !p.Tree.IsEvaluatedByCaller(o, c) {
				remaining = append(remaining, u)
			}
		}
	}

	for _, u := range remaining {
		found = append(found, evaluatePoolCondition(p, u, found)...)
	}
	return found[len(earlier):]
}

// blockingCondition evaluates a condition that says why the pool cannot continue, such as a slow drain
// or a failed preflight check. isBlocker is false for other conditions.
func blockingCondition(p *Pool, u Unmet, earlier List) (found List, isBlocker bool) {
	c := u.Condition
	u.explainsPoolStatus = true
	if drained, isSlow := drainInSummary(p, u); isSlow {
		return List{drained}, true
	}

	switch {
	case c.Type == "RollingOut" && c.Reason == "RolloutBlocked":
		return List{blockedUpdate(u).withLimit(p.Clock, limits.Blocked.Duration())}, true

	case awaitsRolloutDecision(c) && p.HasLasted(c, limits.PoolCondition):
		return List{blockedUpdate(u).withLimit(p.Clock, limits.PoolCondition.Duration())}, true

	case c.DeletionOverdue() && len(p.Tree.Machines) == 0: // no Machine shows the deletion itself
		if !slowDeletionIsOverdue(p, c) {
			return nil, false
		}
		u.Step = Drain
		u.Kind = Unhealthy
		u.State = Overdue
		if conditions.ParseDrainMessage(c.Message).Obstacle == conditions.NoDrainObstacle {
			u.Situation = OverdueDeletion
		}
		return List{u}, true

	case c.Type == "MachineSetReady" && len(p.Tree.Sets) > 0:
		return nil, false // the MachineSet reports it itself

	case c.ScalingBlocked():
		return blockedScaling(p, u, earlier), true
	}
	return nil, false
}

func awaitsRolloutDecision(c tree.Condition) bool {
	return c.Type == "RollingOut" && c.Reason == "WaitingForRolloutDecision"
}

func blockedUpdate(u Unmet) Unmet {
	u.Step = UpdateMachines
	u.Effect = ImpliesWork
	u.State = ListedAsBlocker
	return u
}

// slowDeletionIsOverdue evaluates a condition that says that a Machine has been deleting for over 15
// minutes, but not for how long.
func slowDeletionIsOverdue(p *Pool, c tree.Condition) bool {
	limit := deletionLimit(p.Tree.MachineSpec(), Drain)
	if p.Tree.IsBareMetal() {
		limit = max(limit, limits.BareMetal.Duration())
	}
	return p.Clock.EffectiveLimit(limit) <= slowDeletionThreshold || p.Clock.IsOverdue(c.Changed, limit)
}

// blockedScaling evaluates a pool or MachineSet that cannot add or remove a machine.
func blockedScaling(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	if c.AwaitsMembers() {
		return waitForMembers(p, u, earlier)
	}
	isSameObjectsCreationStep := func(other Unmet) bool { return other.Object == u.Object && other.Step <= CreateMachine }
	if earlier.AnyReported(isSameObjectsCreationStep) {
		return nil // already reported by the condition of the other API version
	}

	u.Step = CreateMachine
	if c.AwaitsControlPlane() {
		return List{waitForStableControlPlane(p, u)}
	}

	u.State = ListedAsBlocker
	u = u.withLimit(p.Clock, limits.Blocked.Duration())
	switch {
	case conditions.ReportsVersionSkew(c):
		u.blockedBy = ByPreflight
		u.Situation = VersionSkew
	case c.PreflightFailed():
		u.blockedBy = ByPreflight
		u.Situation = PreflightCheck
	case c.LacksBootstrapTemplate():
		u.blockedBy = ByBootstrap
	}
	return List{u}
}

// waitForMembers evaluates a control plane that waits for its members before it scales. That condition
// is normal during a rollout, so it is a step only if no earlier step and no failed preflight check
// explains the wait.
func waitForMembers(p *Pool, u Unmet, earlier List) List {
	if earlier.explainsPoolStatus() || slices.ContainsFunc(u.Object.AbnormalConditions(), isPreflight) {
		return nil
	}

	u.Step = PoolConditions
	u.Situation = UnhealthyControlPlane
	u.Since = tree.Latest(u.Since, tree.LastActivity(p.Tree.Machines...))
	u = u.withLimit(p.Clock, membersLimit(p, earlier))
	u.explainsPoolStatus = false
	return List{u}
}

func isPreflight(c tree.Condition) bool { return c.Role() == conditions.Preflight }

// membersLimit returns the limit for a control plane's conditions about its members. Without the
// Machines in the input, it must cover all steps of a member.
func membersLimit(p *Pool, earlier List) time.Duration {
	if len(p.Tree.Machines) > 0 || !hasPendingWork(p, earlier) {
		return limits.ControlPlaneHealth.Duration()
	}
	return summaryLimit(p, earlier)
}

// waitForStableControlPlane evaluates the preflight check with which workers let their control plane go
// first. That is a wait by design while the control plane makes progress.
func waitForStableControlPlane(p *Pool, u Unmet) Unmet {
	wait := controlPlaneStep(p, u.Since)
	u.Since = wait.Since
	u.Causes = wait.Causes
	u.Remedy = wait.Remedy
	u.Situation = PreflightCheck
	u.blockedBy = ByPreflight

	if !wait.IsOverdue() {
		u.State = ListedAsBlocker
		u.Effect = LetsOthersGoFirst
		return u
	}

	u.State = Overdue
	if p.Tree.ControlPlane == nil {
		u.Situation = ControlPlaneNotInInput
	} else if p.AssessOther(p.Tree.ControlPlane.Object).State == OtherHealthy {
		u.Situation = ControlPlaneLooksStable
	}
	return u
}

// selectorMismatch finds Machines that a MachineSet owns but does not count, because its selector
// misses them. It creates others in their place.
func selectorMismatch(set tree.Set) List {
	if len(set.Machines) <= set.Counted {
		return nil
	}
	selector, err := set.Selector()
	if err != nil {
		return nil // the API server does not store such a selector
	}
	missed := lists.Filter(set.Machines, func(m *tree.Object) bool { return !selector.Matches(m.Labels()) })
	if len(missed) == 0 {
		return nil
	}

	message := fmt.Sprintf("selector %s does not match %d of the %d Machines that this MachineSet owns, such as %s",
		selector, len(missed), len(set.Machines), missed[0].Name)
	return List{{
		Step:      CreateMachine,
		Object:    set.Object,
		Condition: tree.Condition{Reason: "SelectorMismatch", Message: message, Value: set.Get("spec", "selector")},
		State:     Overdue,
		Effect:    ImpliesWork,
		Situation: SelectorMismatch,
		blockedBy: BySelector,
	}}
}
