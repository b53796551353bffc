package drain

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/budgetoperator"
)

// operatorObstacle reports a PodDisruptionBudget that a known operator keeps at zero allowed disruptions,
// and returns nil for any other. Such a drain is only at risk, because the operator moves the workload
// itself. It is blocked if the operator lacks what it needs for that:
//
//	Standby  CloudNativePG needs a ready replica to switch over to.
//	Helper   Strimzi needs its Drain Cleaner.
//	Roles    ECK needs a second Elasticsearch node of each role.
func (f *forecast) operatorObstacle(evicted budgetPods) *Obstacle {
	if evicted.budget.Status.DisruptionsAllowed > 0 {
		return nil
	}
	op := budgetoperator.Of(evicted.budget)
	if op == nil {
		return nil
	}
	if op.Helper != nil && maxDisruptions(evicted.budget) > 0 {
		return nil // it could allow disruptions without the helper, so it is merely used up
	}

	if missing, fix := f.missingToAllowEviction(op, evicted); missing != "" {
		return evicted.newObstacle(HeldByOperator, Blocked, "allows no eviction, and "+op.Name+" has "+missing, fix)
	}

	o := evicted.newObstacle(HeldByOperator, AtRisk, "allows no eviction until "+op.Name+" "+op.Until, op.Fix)
	if op.OneCause {
		o.Subject = operatorSubject(op) // obstacles with one subject are merged into one finding
	}
	return o
}

// missingToAllowEviction returns what the operator lacks to ever allow an eviction, or "" if nothing is
// known.
func (f *forecast) missingToAllowEviction(op *budgetoperator.Operator, evicted budgetPods) (missing, fix string) {
	switch {
	case op.Standby != nil:
		return f.missingStandby(op.Standby, evicted.pods[0])
	case op.Helper != nil && !f.helperExists(op):
		return "no " + op.Helper.Name, op.Helper.Fix
	case op.Roles != nil:
		return missingRoleReplica(op.Roles, evicted.budget), op.Roles.Fix
	}
	return "", ""
}

func (f *forecast) missingStandby(s *budgetoperator.StandbyRule, primary *pod) (missing, fix string) {
	group := primary.Labels[s.GroupBy]
	missing = "only one instance of " + group + ", so there is no replica to switch over to"
	fix = s.Fix

	for _, p := range f.pods.Select(primary.Namespace, labels.SelectorFromSet(labels.Set{s.GroupBy: group})) {
		if p == primary || !s.Pods.Matches(p.Labels) {
			continue
		}

		n := f.cluster.Node(p.NodeName)
		schedulable := n != nil && !n.Unschedulable
		if schedulable && p.Healthy() {
			return "", ""
		}
		missing = "no ready replica of " + group + " on a schedulable Node to switch over to"
		fix = "get pod " + p.String() + " ready on a schedulable Node"
	}
	return missing, fix
}

func (f *forecast) helperExists(op *budgetoperator.Operator) bool {
	exists, known := f.helperExistsCache[op]
	if !known {
		exists = slices.ContainsFunc(op.Helper.Pods, func(s budgetoperator.Selector) bool { return s.Count(f.cluster.Pods) > 0 })
		f.helperExistsCache[op] = exists
	}
	return exists
}

func missingRoleReplica(r *budgetoperator.RolesRule, b *budget) string {
	if len(b.Pods) < 2 || !r.Budget.Matches(b) {
		return ""
	}
	for _, role := range slices.Sorted(maps.Keys(r.Pods)) {
		if pods := r.Pods[role]; pods.Count(b.Pods) == 1 {
			return "only one " + role + " node, which it does not allow to be evicted"
		}
	}
	return ""
}

func webhookObstacle(op *budgetoperator.Operator, p *pod) Obstacle {
	return Obstacle{
		Cause:   HeldByOperator,
		Outlook: AtRisk,
		Subject: operatorSubject(op),
		Reason:  fmt.Sprintf("a webhook can refuse to evict pod %s until %s %s", p, op.Name, op.Until),
		Fix:     op.Fix,
		Pods:    []*pod{p},
	}
}

func operatorSubject(op *budgetoperator.Operator) string { return "Operator/" + op.Name }

// operatorOfPod returns the operator whose webhook protects the pod, unless its budget already does, or nil.
func operatorOfPod(p *pod) *budgetoperator.Operator {
	if ignoresBudgets(p) {
		return nil
	}
	for _, op := range budgetoperator.All() {
		if op.Pods == nil || !op.Pods.Matches(p.Labels) {
			continue
		}
		keepsAtZero := func(b *budget) bool { return b.Status.DisruptionsAllowed <= 0 && budgetoperator.Of(b) == op }
		if !slices.ContainsFunc(p.Budgets, keepsAtZero) {
			return op
		}
	}
	return nil
}

// ProtectsData reports whether an operator guards the pods, so that a timeout can lose its data.
func (o *Obstacle) ProtectsData() bool {
	return o.Cause == HeldByOperator || slices.ContainsFunc(o.Budgets, func(b *budget) bool { return budgetoperator.Of(b) != nil })
}
