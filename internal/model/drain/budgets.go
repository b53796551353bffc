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

// budgetObstacles returns the worst obstacle that one PodDisruptionBudget causes for each plan.
// podsByPlan has that budget's evicted pods.
func (f *forecast) budgetObstacles(podsByPlan []budgetPods) map[*Plan]*Obstacle {
	if len(podsByPlan) == 0 {
		return nil
	}

	refusals := map[*Plan]*Obstacle{}
	allMayRecover := true
	for _, evicted := range podsByPlan {
		if refused := f.evictionRefusal(evicted); refused != nil {
			refusals[f.evictedBy[evicted.pods[0]]] = refused
			allMayRecover = allMayRecover && refused.Cause == BudgetUsedUp
		}
	}
	// A refusal other than BudgetUsedUp (too few healthy pods at present) stops the drain wherever the
	// pods would go.
	if !allMayRecover {
		return refusals
	}

	// The budget allows evictions now or may recover, so check whether the evicted pods find new Nodes.
	simulated := f.simulatePlacement(podsByPlan[0].budget)
	if simulated.allowsEviction {
		return simulated.stalls
	}

	// Unhealthy pods may recover, so a permanent block is the more important obstacle.
	for plan, stall := range simulated.stalls {
		if stall.Outlook == Blocked {
			refusals[plan] = stall
		}
	}
	return refusals
}

// evictionRefusal returns why the eviction API refuses the pods now, or nil. Like Kubernetes'
// pkg/registry/core/pod/storage/eviction.go, it trusts the budget's status.
func (f *forecast) evictionRefusal(evicted budgetPods) *Obstacle {
	b := evicted.budget
	if allowsUnhealthyEviction(b) {
		evicted.pods = healthyPods(evicted.pods)
	}
	if len(evicted.pods) == 0 {
		return nil
	}

	// Several operators keep a budget that looks permanently blocked.
	if held := f.operatorObstacle(evicted); held != nil {
		return held
	}

	condition := meta.FindStatusCondition(b.Status.Conditions, policyv1.DisruptionAllowedCondition)
	switch {
	case condition != nil && condition.Reason == policyv1.SyncFailedReason:
		return syncFailedObstacle(evicted, condition.Message)
	case b.Status.ObservedGeneration < b.Generation:
		return staleStatusObstacle(evicted)
	case b.Status.DisruptionsAllowed > 0:
		return nil
	case b.Status.ExpectedPods == 0:
		return noExpectedPodsObstacle(evicted)
	case maxDisruptions(b) <= 0 && len(healthyPods(evicted.pods)) > 0:
		return needsAllPodsObstacle(evicted)
	}
	return f.usedUpObstacle(evicted)
}

// allowsUnhealthyEviction reports whether the eviction API evicts the budget's unhealthy pods without
// counting them.
func allowsUnhealthyEviction(b *budget) bool {
	if ptr.Deref(b.Spec.UnhealthyPodEvictionPolicy, "") == policyv1.AlwaysAllow {
		return true
	}
	return b.Status.DesiredHealthy > 0 && b.Status.CurrentHealthy >= b.Status.DesiredHealthy
}

func healthyPods(pods []*pod) []*pod {
	return slices.DeleteFunc(slices.Clone(pods), func(p *pod) bool { return !p.Healthy() })
}

// isLeftOver reports whether a pod has ended or been replaced, and so no longer counts as a replica.
func isLeftOver(p *pod) bool {
	switch p.Controller.Kind {
	case "StatefulSet":
		return false // it comes back under the same name
	case "ReplicaSet":
		return p.Finished() || p.Terminating() // its replacement exists already
	}
	return p.Finished()
}

// hasIntegerMinAvailable reports whether the budget counts existing pods, rather than the replicas of
// their controllers.
func hasIntegerMinAvailable(b *budget) bool {
	return b.Spec.MinAvailable != nil && b.Spec.MinAvailable.Type == intstr.Int
}

// maxHealthyPods returns how many healthy pods the budget would count if all its pods recovered.
func maxHealthyPods(b *budget) int {
	expected := b.Status.ExpectedPods
	if hasIntegerMinAvailable(b) {
		for _, p := range b.Pods {
			if isLeftOver(p) {
				expected--
			}
		}
	}
	return int(max(expected, b.Status.CurrentHealthy))
}

// maxDisruptions returns how many disruptions the budget allows when all its pods are healthy.
func maxDisruptions(b *budget) int { return maxHealthyPods(b) - int(b.Status.DesiredHealthy) }

// newObstacle builds an obstacle for this budget. Its outlook is Blocked (the drain never ends) or
// AtRisk (it may end).
func (evicted budgetPods) newObstacle(cause Cause, outlook Outlook, problem, fix string) *Obstacle {
	return &Obstacle{
		Cause:   cause,
		Outlook: outlook,
		Subject: "PodDisruptionBudget/" + evicted.budget.String(),
		Reason:  "PodDisruptionBudget " + evicted.budget.String() + " " + problem,
		Fix:     fix,
		Pods:    evicted.pods,
		Budgets: []*budget{evicted.budget},
	}
}

func syncFailedObstacle(evicted budgetPods, message string) *Obstacle {
	problem := "refuses every eviction, because its status reports SyncFailed"
	if message != "" {
		problem += " (" + message + ")"
	}

	culprit := "pods whose controller has no replicas"
	for _, p := range evicted.budget.Pods {
		if p.Controller.Kind == "Job" || p.Controller.Kind == "DaemonSet" {
			culprit = "the pods of " + workloadName(p)
			break
		}
	}
	return evicted.newObstacle(BudgetNotSynced, AtRisk, problem, "keep "+culprit+" out of the budget's selector, or set minAvailable to a whole number")
}

func staleStatusObstacle(evicted budgetPods) *Obstacle {
	return evicted.newObstacle(BudgetNotSynced, AtRisk, "has an outdated status, and refuses every eviction until the status is updated",
		"run the command again; if the status is still outdated, check kube-controller-manager in the workload cluster")
}

func noExpectedPodsObstacle(evicted budgetPods) *Obstacle {
	b := evicted.budget
	if b.Spec.MinAvailable == nil && b.Spec.MaxUnavailable == nil {
		return evicted.newObstacle(BudgetCountsNone, blockedUnlessBatchPods(evicted.pods),
			"sets neither minAvailable nor maxUnavailable, so it never allows an eviction", "set maxUnavailable: 1 in the budget")
	}

	ownerless := slices.IndexFunc(evicted.pods, func(p *pod) bool { return !isRecreated(p) })
	if ownerless < 0 || hasIntegerMinAvailable(b) {
		return staleStatusObstacle(evicted)
	}
	return evicted.newObstacle(BudgetCountsNone, Blocked,
		"never allows an eviction, because it cannot count pods without a controller, such as "+evicted.pods[ownerless].Name,
		"run the pods in a Deployment or StatefulSet, or delete the budget")
}

func needsAllPodsObstacle(evicted budgetPods) *Obstacle {
	b := evicted.budget
	evicted.pods = healthyPods(evicted.pods)
	desired := int(b.Status.DesiredHealthy)
	needs := fmt.Sprintf("allows no eviction, because it requires %s, and %s only %d", plural.Count(desired, "available pod"), podCountSubject(b), maxHealthyPods(b))

	var fix string
	switch {
	case b.Spec.MaxUnavailable != nil:
		needs = "has maxUnavailable: " + b.Spec.MaxUnavailable.String() + ", so it never allows an eviction"
		fix = "set maxUnavailable: 1 in the budget; more replicas do not help"
	case !hasIntegerMinAvailable(b):
		needs = "has minAvailable: " + b.Spec.MinAvailable.String() + " and " + needs
		fix = "replace minAvailable with maxUnavailable: 1 in the budget"
	case !isRecreated(evicted.pods[0]):
		fix = "delete the budget, or move the pods yourself"
	case isBatch(evicted.pods[0]):
		fix = "let " + workloadName(evicted.pods[0]) + " complete first, or delete the budget"
	case desired == 1:
		fix = "run a second replica, or replace minAvailable with maxUnavailable: 1 in the budget"
	default:
		fix = fmt.Sprintf("run %d replicas, or replace minAvailable with maxUnavailable: 1 in the budget", desired+1)
	}
	return evicted.newObstacle(BudgetNeedsAll, blockedUnlessBatchPods(evicted.pods), needs, fix)
}

// podCountSubject returns "Deployment ledger has" if the budget covers one workload, and else "it selects".
func podCountSubject(b *budget) string {
	workload := b.Pods[0].Workload()
	for _, p := range b.Pods {
		if !isRecreated(p) || p.Workload() != workload {
			return "it selects"
		}
	}
	return workload.Kind + " " + workload.Name + " has"
}

func (f *forecast) usedUpObstacle(evicted budgetPods) *Obstacle {
	b := evicted.budget
	var unhealthy []*pod
	var states []string
	for _, p := range b.Pods {
		if !p.Healthy() && !isLeftOver(p) {
			unhealthy = append(unhealthy, p)
			states = append(states, p.Name+" is "+f.describeUnhealthy(p))
		}
	}

	if len(unhealthy) == 0 {
		problem := fmt.Sprintf("allows no more evictions, because it counts only %d of %s as healthy", b.Status.CurrentHealthy, plural.Count(maxHealthyPods(b), "pod"))
		return evicted.newObstacle(BudgetUsedUp, AtRisk, problem, "find out why "+workloadName(evicted.pods[0])+" has fewer pods than it should")
	}

	first := unhealthy[0]
	fix := "get pod " + first.String() + " ready"
	switch {
	case f.orphanedVolume(first) != nil:
		fix = "if the data can be rebuilt, delete pod " + first.String() + " and its PersistentVolumeClaim, so that the pod gets a new volume"
	case len(healthyPods(evicted.pods)) == 0:
		fix += ", or set unhealthyPodEvictionPolicy: AlwaysAllow in the budget"
	default:
		fix += ", or relax the budget"
	}

	o := evicted.newObstacle(BudgetUsedUp, AtRisk, "allows no more evictions, because pod "+enumerate(states), fix)
	o.Unhealthy = unhealthy
	return o
}

func (f *forecast) describeUnhealthy(p *pod) string {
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
