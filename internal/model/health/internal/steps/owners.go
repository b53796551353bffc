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

// overdueAfter is when Cluster API remarks on a deletion in the conditions of its owners.
const overdueAfter = 15 * time.Minute

// ownerSteps judges the objects that report on the pool as a whole. Each of its steps also
// sees those before it, so that one failure is reported once.
func ownerSteps(p *Pool, earlier List) List {
	found := slices.Clip(earlier)

	var active []*tree.Object
	for _, o := range p.Owners {
		pause, frozen := pausedPart(p, o)
		found = append(found, pause...)
		if frozen {
			continue
		}

		if u, failed := terminalFailure(p, o); failed {
			found = append(found, u)
		} else {
			active = append(active, o)
		}
	}

	for _, set := range p.Sets {
		if slices.Contains(active, set.Object) {
			found = append(found, selectorMismatch(set)...)
		}
	}

	// Conditions that name a blocker go first, because the others may only sum that up.
	var others List
	for _, o := range active {
		for _, c := range o.Abnormal() {
			u := Unmet{Object: o, Condition: c, Since: c.Changed}
			blockers, judged := blockingCondition(p, u, found)
			found = append(found, blockers...)
			if !judged && !p.Ignores(o, c) {
				others = append(others, u)
			}
		}
	}

	for _, u := range others {
		found = append(found, ownerCondition(p, u, found)...)
	}
	return found[len(earlier):]
}

// blockingCondition judges a condition with which an owner says that it does not go on.
func blockingCondition(p *Pool, u Unmet, earlier List) (found List, judged bool) {
	c := u.Condition
	u.explainsSummaries = true
	if drained, long := mirroredDrain(p, u); long {
		return List{drained}, true
	}

	switch {
	case c.Type == "RollingOut" && c.Reason == "RolloutBlocked":
		return List{blockedUpdate(u, p.Lasts(c, limits.Blocked))}, true

	case awaitsRolloutDecision(c) && p.Lasts(c, limits.PoolCondition):
		return List{blockedUpdate(u, true)}, true

	case c.DeletionOverdue() && len(p.Machines) == 0:
		if !overdueDeletionIsLate(p, c) {
			return nil, false
		}
		u.Step = Drain
		u.Kind = Unhealthy
		u.State = Late
		if conditions.ReadDrain(c.Message).Obstacle == conditions.NoDrainObstacle {
			u.Situation = OverdueDeletion
		}
		return List{u}, true

	case c.Type == "MachineSetReady" && len(p.Sets) > 0:
		return nil, false // the MachineSet says it itself

	case c.ScalingBlocked():
		return blockedScaling(p, u, earlier), true
	}
	return nil, false
}

func awaitsRolloutDecision(c tree.Condition) bool {
	return c.Type == "RollingOut" && c.Reason == "WaitingForRolloutDecision"
}

func blockedUpdate(u Unmet, late bool) Unmet {
	u.Step = UpdateMachines
	u.Effect = ProvesWork
	u.State = lateOr(late, Listed)
	return u
}

// overdueDeletionIsLate judges the condition in which an owner says that a Machine has been
// deleting for 15 minutes. It does not say for how much longer.
func overdueDeletionIsLate(p *Pool, c tree.Condition) bool {
	limit := deletionLimit(p.MachineSpec(), Drain)
	if p.BareMetal() {
		limit = max(limit, limits.BareMetal.Duration())
	}
	return p.Clock.Raised(limit) <= overdueAfter || p.Clock.Late(c.Changed, limit)
}

// blockedScaling judges an owner that cannot add or remove a machine.
func blockedScaling(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	if c.AwaitsMembers() {
		return awaitMembers(p, u, earlier)
	}
	if earlier.Reports(func(other Unmet) bool { return other.Object == u.Object && other.Step <= CreateMachine }) {
		return nil // both API versions say it
	}

	u.Step = CreateMachine
	if c.AwaitsControlPlane() {
		return List{awaitStableControlPlane(p, u)}
	}

	u.State = lateOr(p.Lasts(c, limits.Blocked), Listed)
	switch {
	case conditions.VersionsDoNotFit(c):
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

// awaitMembers judges a control plane that does one thing after the other. Its condition stays
// True through all of them, so it counts only if no member is at a step.
func awaitMembers(p *Pool, u Unmet, earlier List) List {
	if earlier.explainSummaries() || slices.ContainsFunc(u.Object.Abnormal(), isPreflight) {
		return nil
	}

	u.Step = PoolConditions
	u.Situation = UnhealthyControlPlane
	u.Since = tree.Latest(u.Since, tree.LastActivity(p.Machines...))
	u.State = lateOr(p.Clock.Late(u.Since, membersLimit(p, earlier)), InTime)
	u.explainsSummaries = false
	return List{u}
}

func isPreflight(c tree.Condition) bool { return c.Role() == conditions.Preflight }

// membersLimit is for a control plane's view of its members. Without them in the input, it
// spans all steps of one.
func membersLimit(p *Pool, earlier List) time.Duration {
	if len(p.Machines) > 0 || !pending(p, earlier) {
		return limits.ControlPlaneHealth.Duration()
	}
	return summaryLimit(p, earlier)
}

// awaitStableControlPlane judges the preflight check with which workers let their control plane
// go first. That is by design for as long as the control plane advances.
func awaitStableControlPlane(p *Pool, u Unmet) Unmet {
	wait := awaitControlPlane(p, u.Since)
	u.Since = wait.Since
	u.Causes = wait.Causes
	u.Remedy = wait.Remedy
	u.Situation = PreflightCheck
	u.blockedBy = ByPreflight

	if !wait.IsLate() {
		u.State = Listed
		u.Effect = ByDesign
		u.Hold = HoldOthersFirst
		return u
	}

	u.State = Late
	if p.ControlPlane == nil {
		u.Situation = ControlPlaneNotInInput
	} else if p.Other(p.ControlPlane.Object).Standing == InOrder {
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
		State:     Late,
		Effect:    ProvesWork,
		Situation: SelectorMismatch,
		blockedBy: BySelector,
	}}
}
