package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// abnormalConditionStep returns one unmet step for a Machine that has a healthy Node, but other abnormal
// conditions, such as HealthCheckSucceeded=False or EtcdPodHealthy=False. Each condition has its own
// time limit. The step quotes the most informative one, and prefers those that are overdue.
//
// In a step, ReportAs selects the finding, and PoolEffect says what follows for the pool's health.
func abnormalConditionStep(in *Input, m *tree.Object) (observation, bool) {
	var all []observation
	for _, c := range m.AbnormalConditions() {
		if limit, hasLimit := machineConditionLimit(in, m, c); hasLimit {
			all = append(all, observation{unmet: machineConditionStep(m, c), limit: after(limit)})
		}
	}
	if len(all) == 0 {
		return observation{}, false
	}

	root := mostInformativeStep(all)
	chosen := root
	overdue := lists.Filter(all, func(o observation) bool { return applyLimit(in, o).IsOverdue() })
	if len(overdue) > 0 {
		chosen = mostInformativeStep(overdue)
	}

	// If etcd keeps restarting, EtcdPodHealthy is always recent, and only APIServerPodHealthy becomes
	// overdue. Quote etcd all the same, because it is why the API server fails.
	if chosen.unmet.SpecialCase == UnhealthyControlPlaneMember && chain.IsFailedPrerequisite(root.unmet.Condition) {
		chosen.unmet.Condition = root.unmet.Condition
	}

	// A missing member in turn explains why etcd restarts.
	for _, o := range all {
		if chosen.unmet.SpecialCase == UnhealthyControlPlaneMember && conditions.LacksEtcdMember(o.unmet.Condition) {
			chosen.unmet.Condition = o.unmet.Condition
			break
		}
	}

	// If any overdue condition blocks the pool, so does the step, whichever condition is quoted.
	if slices.ContainsFunc(overdue, func(o observation) bool { return o.unmet.ReportAs == Blocking }) {
		chosen.unmet.ReportAs = Blocking
		chosen.unmet.PoolEffect = BlocksWork
	}

	// If any of the conditions explains why the pool is not ready, that needs no report of its own.
	chosen.unmet.explainsPoolStatus = slices.ContainsFunc(all, func(o observation) bool { return o.unmet.explainsPoolStatus })
	return chosen, true
}

func mostInformativeStep(found []observation) observation {
	return slices.MaxFunc(found, func(a, b observation) int { return chain.CompareConditions(a.unmet.Condition, b.unmet.Condition) })
}

func machineConditionStep(m *tree.Object, c tree.Condition) Unmet {
	unmet := Unmet{Step: MachineConditions, Object: m, Condition: c, ReportAs: Unhealthy, Since: timestamps.Latest(c.Changed, m.CreatedAt)}

	// A control plane's preflight checks cover all members, so an unhealthy one always blocks it.
	if c.Role() == conditions.ControlPlanePreflight {
		unmet.ReportAs = Blocking
		unmet.SpecialCase = UnhealthyControlPlaneMember
		unmet.explainsPoolStatus = true
		return unmet
	}

	machineNotReady := conditions.IsAbnormal(m.Condition("Available", "Ready"))
	if c.Role() == conditions.ProviderDefined && !machineNotReady {
		unmet.PoolEffect = BlocksNothing // the pool counts the machine all the same
	}
	return withEffectOnPool(unmet) // It also sets BlocksNothing for an outdated Machine, which is replaced anyway.
}

// machineConditionLimit returns how long a Machine's condition may stay abnormal, if it matters at all.
func machineConditionLimit(in *Input, m *tree.Object, c tree.Condition) (limit time.Duration, hasLimit bool) {
	switch {
	case c.Type == "OwnerRemediated", c.Type == "UpToDate":
		return 0, false // an outdated machine waits for its turn, however long that takes
	case !c.HasTime() && !conditions.IsFailure(c):
		return 0, false // a wait without a time cannot be overdue
	case c.Role() == conditions.ProviderDefined:
		return providerConditionLimit(c)
	case c.Role() == conditions.RolloutProgress:
		return limits.MachineUpdate.Duration(), true
	case c.Role() == conditions.Summary:
		return limits.Summary.Duration() + in.Tree.MinReady(), true
	case updatesInPlace(in, m):
		return limits.InPlaceUpdate.Duration(), true
	}
	return limits.MachineCondition.Duration(), true
}

// providerConditionLimit returns the time limit for a condition type that only a provider defines. Its
// meaning is unknown, so it has a limit only if something about it suggests a problem.
func providerConditionLimit(c tree.Condition) (limit time.Duration, hasLimit bool) {
	switch {
	case conditions.IsFailure(c):
		return limits.ProviderConditionFault.Duration(), true
	case c.Message != "", c.Severity() != "", conditions.IsReadinessType(c) && c.False():
		return limits.ProviderCondition.Duration(), true
	}
	return 0, false
}

// blockedRemediationOrUpdate returns the step of a remediation or an in-place update that does not proceed.
func blockedRemediationOrUpdate(in *Input, m *tree.Object) []observation {
	unmet := Unmet{Object: m, ReportAs: Blocking, explainsPoolStatus: true}
	remediated := m.Condition("OwnerRemediated")
	updating := m.Condition("Updating")

	switch {
	case remediated.False():
		unmet.Step = Remediate
		unmet.Condition = remediated
	case updating.Reason == "InPlaceUpdateBlocked", updating.Reason == "InPlaceUpdateFailed" && updating.True():
		unmet.Step = UpdateMachines
		unmet.Condition = updating
		unmet.PoolEffect = ProvesPendingWork
	default:
		return nil
	}

	unmet.Since = unmet.Condition.Changed
	limit := after(limits.Blocked.Duration())
	if unmet.Condition.Reason == "RemediationDeferred" && anotherIsReplaced(in, m) {
		limit = excused(limit) // one machine is remediated after the other
	}
	return []observation{{unmet: unmet, limit: limit, listedAtOnce: true}}
}

func anotherIsReplaced(in *Input, m *tree.Object) bool {
	for _, other := range in.Tree.Machines {
		isChanging := other.Deleting || !other.HasJoined()
		if other != m && isChanging {
			return true
		}
	}
	return false
}
