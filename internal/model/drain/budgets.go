package drain

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// budgetObstacles returns the worst reason why one budget stops each plan. It takes a group for each plan with its pods.
func (f *forecast) budgetObstacles(groups []guardedPods) map[*Plan]*Obstacle {
	if len(groups) == 0 {
		return nil
	}

	refusals := map[*Plan]*Obstacle{}
	mayAllow := true
	for _, g := range groups {
		if refused := f.refusal(g); refused != nil {
			refusals[f.evictedBy[g.pods[0]]] = refused
			mayAllow = mayAllow && refused.Cause == BudgetUsedUp
		}
	}
	if !mayAllow {
		return refusals
	}

	placed := f.place(groups[0].budget)
	if placed.freed {
		return placed.stalls
	}

	// Unhealthy pods may recover, so a lasting loss is the worse news.
	for plan, stall := range placed.stalls {
		if stall.Outlook == Blocked {
			refusals[plan] = stall
		}
	}
	return refusals
}

// refusal says why the eviction API refuses the pods now, and is nil if it does not. Like
// Kubernetes' pkg/registry/core/pod/storage/eviction.go, it trusts the budget's status.
func (f *forecast) refusal(g guardedPods) *Obstacle {
	b := g.budget
	if letsUnhealthyGo(b) {
		g.pods = healthy(g.pods)
	}
	if len(g.pods) == 0 {
		return nil
	}

	// Several operators keep a budget that looks permanently blocked.
	if held := f.heldByOperator(g); held != nil {
		return held
	}

	condition := meta.FindStatusCondition(b.Status.Conditions, policyv1.DisruptionAllowedCondition)
	switch {
	case condition != nil && condition.Reason == policyv1.SyncFailedReason:
		return syncFailed(g, condition.Message)
	case b.Status.ObservedGeneration < b.Generation:
		return outdated(g)
	case b.Status.DisruptionsAllowed > 0:
		return nil
	case b.Status.ExpectedPods == 0:
		return countsNone(g)
	case spare(b) <= 0 && len(healthy(g.pods)) > 0:
		return needsAll(g)
	}
	return f.usedUp(g)
}

func letsUnhealthyGo(b *budget) bool {
	if ptr.Deref(b.Spec.UnhealthyPodEvictionPolicy, "") == policyv1.AlwaysAllow {
		return true
	}
	return b.Status.DesiredHealthy > 0 && b.Status.CurrentHealthy >= b.Status.DesiredHealthy
}

func healthy(pods []*pod) []*pod {
	return slices.DeleteFunc(slices.Clone(pods), func(p *pod) bool { return !p.Healthy() })
}

// isLeftOver reports whether a pod no longer stands for a replica.
func isLeftOver(p *pod) bool {
	switch p.Controller.Kind {
	case "StatefulSet":
		return false // it comes back under the same name
	case "ReplicaSet":
		return p.Finished() || p.Terminating() // its replacement exists already
	}
	return p.Finished()
}

// hasFixedMinimum reports whether the budget counts the pods that exist, and not the replicas of their controllers.
func hasFixedMinimum(b *budget) bool {
	return b.Spec.MinAvailable != nil && b.Spec.MinAvailable.Type == intstr.Int
}

// size is how many healthy pods the budget has at best.
func size(b *budget) int {
	expected := b.Status.ExpectedPods
	if hasFixedMinimum(b) {
		for _, p := range b.Pods {
			if isLeftOver(p) {
				expected--
			}
		}
	}
	return int(max(expected, b.Status.CurrentHealthy))
}

// spare is how many disruptions the budget allows at best.
func spare(b *budget) int { return size(b) - int(b.Status.DesiredHealthy) }

// obstacle makes an obstacle whose reason is the budget's name followed by the predicate.
func (g guardedPods) obstacle(cause Cause, outlook Outlook, predicate, fix string) *Obstacle {
	return &Obstacle{
		Cause:   cause,
		Outlook: outlook,
		Subject: "PodDisruptionBudget/" + g.budget.String(),
		Reason:  "PodDisruptionBudget " + g.budget.String() + " " + predicate,
		Fix:     fix,
		Pods:    g.pods,
		Budgets: []*budget{g.budget},
	}
}

func syncFailed(g guardedPods, message string) *Obstacle {
	predicate := "refuses every eviction with SyncFailed"
	if message != "" {
		predicate += " (" + message + ")"
	}

	culprit := "pods whose controller has no replicas"
	for _, p := range g.budget.Pods {
		if p.Controller.Kind == "Job" || p.Controller.Kind == "DaemonSet" {
			culprit = "the pods of " + workloadName(p)
			break
		}
	}
	return g.obstacle(BudgetNotSynced, AtRisk, predicate, "keep "+culprit+" out of its selector, or give minAvailable as a number")
}

func outdated(g guardedPods) *Obstacle {
	return g.obstacle(BudgetNotSynced, AtRisk, "has no current status, and refuses every eviction until it has",
		"try again, and check kube-controller-manager if the status stays behind")
}

func countsNone(g guardedPods) *Obstacle {
	b := g.budget
	if b.Spec.MinAvailable == nil && b.Spec.MaxUnavailable == nil {
		return g.obstacle(BudgetCountsNone, blockedUnlessCompleting(g.pods),
			"sets neither minAvailable nor maxUnavailable, so it never allows an eviction", "allow maxUnavailable: 1")
	}

	ownerless := slices.IndexFunc(g.pods, func(p *pod) bool { return !isReplaced(p) })
	if ownerless < 0 || hasFixedMinimum(b) {
		return outdated(g)
	}
	return g.obstacle(BudgetCountsNone, Blocked,
		"never allows an eviction, because it cannot count pods without a controller, such as "+g.pods[ownerless].Name,
		"run the pods in a Deployment or StatefulSet, or delete the budget")
}

func needsAll(g guardedPods) *Obstacle {
	b := g.budget
	g.pods = healthy(g.pods)
	desired := int(b.Status.DesiredHealthy)
	needs := fmt.Sprintf("needs %s, and %s only %d", plural.Count(desired, "pod"), whoHas(b), size(b))

	var fix string
	switch {
	case b.Spec.MaxUnavailable != nil:
		needs = "has maxUnavailable: " + b.Spec.MaxUnavailable.String() + ", so it never allows an eviction"
		fix = "allow maxUnavailable: 1; more replicas do not help"
	case !hasFixedMinimum(b):
		needs = "has minAvailable: " + b.Spec.MinAvailable.String() + ", so it " + needs
		fix = "replace minAvailable with maxUnavailable: 1"
	case !isReplaced(g.pods[0]):
		fix = "delete the budget, or move the pods yourself"
	case isBatch(g.pods[0]):
		fix = "let " + workloadName(g.pods[0]) + " complete first, or delete the budget"
	case desired == 1:
		fix = "run a second replica, or allow maxUnavailable: 1"
	default:
		fix = fmt.Sprintf("run %d replicas, or allow maxUnavailable: 1", desired+1)
	}
	return g.obstacle(BudgetNeedsAll, blockedUnlessCompleting(g.pods), needs, fix)
}

// whoHas is "Deployment ledger has" if the budget covers one workload.
func whoHas(b *budget) string {
	workload := b.Pods[0].Workload()
	for _, p := range b.Pods {
		if !isReplaced(p) || p.Workload() != workload {
			return "selects"
		}
	}
	return workload.Kind + " " + workload.Name + " has"
}

func (f *forecast) usedUp(g guardedPods) *Obstacle {
	b := g.budget
	var unhealthy []*pod
	var states []string
	for _, p := range b.Pods {
		if !p.Healthy() && !isLeftOver(p) {
			unhealthy = append(unhealthy, p)
			states = append(states, p.Name+" is "+f.state(p))
		}
	}

	if len(unhealthy) == 0 {
		predicate := fmt.Sprintf("is used up, because it counts only %d of %s", b.Status.CurrentHealthy, plural.Count(size(b), "pod"))
		return g.obstacle(BudgetUsedUp, AtRisk, predicate, "find out why "+workloadName(g.pods[0])+" lacks pods")
	}

	first := unhealthy[0]
	fix := "get pod " + first.String() + " ready"
	switch {
	case f.orphanedVolume(first) != nil:
		fix = "if the data can be rebuilt, delete pod " + first.String() + " and its claim so that it gets a new volume"
	case len(healthy(g.pods)) == 0:
		fix += ", or set unhealthyPodEvictionPolicy: AlwaysAllow"
	default:
		fix += ", or relax the budget"
	}

	o := g.obstacle(BudgetUsedUp, AtRisk, "is used up, because pod "+enumerate(states), fix)
	o.Unhealthy = unhealthy
	return o
}

// state says how a pod is unhealthy.
func (f *forecast) state(p *pod) string {
	if p.Terminating() {
		return "terminating"
	}

	state := "not ready"
	if p.Phase == corev1.PodPending {
		state = "Pending"
	}
	if volume := f.orphanedVolume(p); volume != nil {
		return state + " (no Node is left for its volume " + volume.Name + ")"
	}
	if p.Reason != "" {
		return state + " (" + p.Reason + ")"
	}
	return state
}
