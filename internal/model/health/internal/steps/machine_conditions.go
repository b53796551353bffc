package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// abnormalConditionStep returns an unmet step if a Machine has a healthy Node, but another abnormal
// condition. Of several conditions, it quotes the most informative one, and prefers those that are past
// their time limit (overdue).
func abnormalConditionStep(p *Pool, m *tree.Object) (Unmet, bool) {
	var all List
	for _, c := range m.AbnormalConditions() {
		if limit, hasLimit := machineConditionLimit(p, m, c); hasLimit {
			all = append(all, evaluateMachineCondition(p, m, c, limit))
		}
	}
	if len(all) == 0 {
		return Unmet{}, false
	}

	candidates := lists.Filter(all, Unmet.IsOverdue)
	if len(candidates) == 0 {
		candidates = all
	}
	chosen := mostInformativeStep(candidates)

	// The condition of an etcd that keeps restarting is always recent, yet it is why the other components fail.
	root := mostInformativeStep(all)
	if chosen.Situation == UnhealthyControlPlaneMember && chain.IsFailedPrerequisite(root.Condition) {
		chosen.Condition = root.Condition
	}

	// If any overdue condition blocks the pool, so does the step, whichever condition is quoted.
	if all.AnyReported(func(u Unmet) bool { return u.Kind == Blocking }) {
		chosen.Kind = Blocking
		chosen.Effect = BlocksWork
	}

	chosen.explainsPoolStatus = all.explainsPoolStatus()
	return chosen, true
}

func mostInformativeStep(found List) Unmet {
	return slices.MaxFunc(found, func(a, b Unmet) int { return chain.CompareConditions(a.Condition, b.Condition) })
}

func evaluateMachineCondition(p *Pool, m *tree.Object, c tree.Condition, limit time.Duration) Unmet {
	u := Unmet{Step: MachineConditions, Object: m, Condition: c, Kind: Unhealthy, Since: tree.Latest(c.Changed, m.CreatedAt)}
	u = u.withLimit(p.Clock, limit)

	// A control plane's preflight checks cover all members, so the condition blocks it even if this
	// Machine is outdated.
	if c.Role() == conditions.Preflight {
		u.Kind = Blocking
		u.Situation = UnhealthyControlPlaneMember
		u.explainsPoolStatus = true
		return u
	}

	machineNotReady := m.Condition("Available", "Ready").Open()
	if c.Role() == conditions.ProviderDefined && !machineNotReady {
		u.Effect = BlocksNothing // the pool counts the machine all the same
	}
	return withEffectOnPool(u)
}

// machineConditionLimit returns how long a Machine's condition may stay abnormal, if it matters at all.
func machineConditionLimit(p *Pool, m *tree.Object, c tree.Condition) (limit time.Duration, hasLimit bool) {
	switch {
	case c.Type == "OwnerRemediated", c.Type == "UpToDate":
		return 0, false // an outdated machine waits for its turn, however long that takes
	case !c.HasTime() && !c.Fault():
		return 0, false // a wait without a time cannot be overdue
	case c.Role() == conditions.ProviderDefined:
		return providerConditionLimit(c)
	case c.Role() == conditions.Progress:
		return limits.MachineUpdate.Duration(), true
	case c.Role() == conditions.Summary:
		return limits.Summary.Duration() + p.Tree.MinReady(), true
	case updatesInPlace(p, m):
		return limits.InPlaceUpdate.Duration(), true
	}
	return limits.MachineCondition.Duration(), true
}

// providerConditionLimit returns the time limit for a condition type that only a provider defines. It
// has one if it is a failure (Fault), has a message or severity, or is named like Ready (Goal) and
// False.
func providerConditionLimit(c tree.Condition) (limit time.Duration, hasLimit bool) {
	switch {
	case c.Fault():
		return limits.ProviderConditionFault.Duration(), true
	case c.Message != "", c.Severity() != "", c.Goal() && c.False():
		return limits.ProviderCondition.Duration(), true
	}
	return 0, false
}

// blockedRemediationOrUpdate returns the step of a remediation or an in-place update that does not proceed.
func blockedRemediationOrUpdate(p *Pool, m *tree.Object) List {
	u := Unmet{Object: m, explainsPoolStatus: true}
	remediated := m.Condition("OwnerRemediated")
	updating := m.Condition("Updating")

	switch {
	case remediated.False():
		u.Step = Remediate
		u.Condition = remediated
	case updating.Reason == "InPlaceUpdateBlocked", updating.Reason == "InPlaceUpdateFailed" && updating.True():
		u.Step = UpdateMachines
		u.Condition = updating
		u.Effect = ImpliesWork
	default:
		return nil
	}

	u.Since = u.Condition.Changed
	u.State = ListedAsBlocker
	u = u.withLimit(p.Clock, limits.Blocked.Duration())
	if u.Condition.Reason == "RemediationDeferred" && anotherIsReplaced(p, m) {
		u.State = ListedAsBlocker // one machine is remediated after the other
	}
	return List{u}
}

func anotherIsReplaced(p *Pool, m *tree.Object) bool {
	for _, other := range p.Tree.Machines {
		isChanging := other.Deleting || !other.HasJoined()
		if other != m && isChanging {
			return true
		}
	}
	return false
}
