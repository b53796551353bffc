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

// machineCondition judges the other conditions of a machine that has a healthy node, and
// takes the late one that says most.
func machineCondition(p *Pool, m *tree.Object) (Unmet, bool) {
	var all List
	for _, c := range m.Abnormal() {
		if limit, judged := machineConditionLimit(p, m, c); judged {
			all = append(all, judgeMachineCondition(p, m, c, limit))
		}
	}
	if len(all) == 0 {
		return Unmet{}, false
	}

	chosen := all[0]
	if late := lists.Filter(all, Unmet.IsLate); len(late) > 0 {
		chosen = slices.MaxFunc(late, func(a, b Unmet) int { return chain.CompareConditions(a.Condition, b.Condition) })
	}
	if all.Reports(func(u Unmet) bool { return u.Kind == Blocking }) {
		chosen.Kind = Blocking
		chosen.Effect = HoldsWork
	}

	chosen.explainsSummaries = all.explainSummaries()
	return chosen, true
}

func judgeMachineCondition(p *Pool, m *tree.Object, c tree.Condition, limit time.Duration) Unmet {
	u := Unmet{Step: MachineConditions, Object: m, Condition: c, Kind: Unhealthy, Since: tree.Latest(c.Changed, m.Created)}
	u.State = lateOr(p.Clock.Late(u.Since, limit), InTime)

	// A control plane checks its outdated members too.
	if c.Role() == conditions.Preflight {
		u.Kind = Blocking
		u.Situation = UnhealthyMember
		u.explainsSummaries = true
		return u
	}

	if c.Role() == conditions.Unlisted && !m.Condition("Available", "Ready").Open() {
		u.Effect = BesideWork // the pool counts the machine all the same
	}
	return ofMachine(u)
}

func machineConditionLimit(p *Pool, m *tree.Object, c tree.Condition) (limit time.Duration, judged bool) {
	switch {
	case c.Type == "OwnerRemediated", c.Type == "UpToDate":
		return 0, false // an outdated machine waits for its turn, however long that takes
	case !c.HasTime() && !c.Fault():
		return 0, false
	case c.Role() == conditions.Unlisted:
		return unlistedLimit(c)
	case c.Role() == conditions.Progress:
		return limits.MachineUpdate.Duration(), true
	case c.Role() == conditions.Summary:
		return limits.Summary.Duration() + p.MinReady(), true
	case updatesInPlace(p, m):
		return limits.InPlaceUpdate.Duration(), true
	}
	return limits.MachineCondition.Duration(), true
}

// unlistedLimit is the limit for a provider's own condition type.
func unlistedLimit(c tree.Condition) (limit time.Duration, judged bool) {
	switch {
	case c.Fault():
		return limits.UnlistedFault.Duration(), true
	case c.Message != "", c.Severity() != "", c.Goal() && c.False():
		return limits.UnlistedCondition.Duration(), true
	}
	return 0, false
}

// replacement finds a remediation or an in-place update that does not proceed.
func replacement(p *Pool, m *tree.Object) List {
	u := Unmet{Object: m, explainsSummaries: true}
	remediated := m.Condition("OwnerRemediated")
	updating := m.Condition("Updating")

	switch {
	case remediated.False():
		u.Step = Remediate
		u.Condition = remediated
	case updating.Reason == "InPlaceUpdateBlocked", updating.Reason == "InPlaceUpdateFailed" && updating.True():
		u.Step = UpdateMachines
		u.Condition = updating
		u.Effect = ProvesWork
	default:
		return nil
	}

	u.Since = u.Condition.Changed
	u.State = lateOr(p.late(u.Since, limits.Blocked), Listed)
	if u.Condition.Reason == "RemediationDeferred" && anotherIsReplaced(p, m) {
		u.State = Listed // one machine is remediated after the other
	}
	return List{u}
}

// anotherIsReplaced reports whether another machine is being created or deleted.
func anotherIsReplaced(p *Pool, m *tree.Object) bool {
	for _, other := range p.Machines {
		changes := other.Deleting || !other.Joined()
		if other != m && changes {
			return true
		}
	}
	return false
}
