package drain

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// newObstacle reports that the PodDisruptionBudget keeps these pods on their Nodes. problem continues a
// sentence that begins with the budget's name.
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

// noExpectedPodsObstacle explains a budget whose status has expectedPods: 0, although it selects pods.
// For maxUnavailable or a percentage, Kubernetes expects only the replicas of the pods' controllers.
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
		"run the pods in a Deployment or StatefulSet, or delete the budget if its pods may be lost")
}

// needsAllPodsObstacle explains a budget that allows no disruption even if all its pods are healthy.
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
		fix = "move the pods yourself, or delete the budget if they may be lost, because nothing recreates them"
	case isBatch(evicted.pods[0]):
		fix = "let " + workloadName(evicted.pods[0]) + " complete first, or delete the budget if that work can be repeated"
	case desired == 1:
		fix = "run a second replica, or replace minAvailable with maxUnavailable: 1 in the budget if the application may be down briefly"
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

// usedUpObstacle explains a budget whose allowed disruptions are taken up by unhealthy or missing pods.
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
		fix += ", or relax the budget if no operator manages it and its application can spare a pod"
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
