package drain

import (
	"slices"

	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
)

// budgetObstacles returns why one PodDisruptionBudget would stop the drains of each pool, if it does.
// podsByPlan has the budget's pods that each pool's Plan evicts. A budget can stop a drain in two ways:
//
//   - It refuses the first eviction, as with minAvailable: 1 for a single replica.
//   - It allows the first eviction, but that pod finds no new Node. The drain then stalls at the next pod.
func (f *forecast) budgetObstacles(podsByPlan []budgetPods) map[*Plan]*Obstacle {
	if len(podsByPlan) == 0 {
		return nil
	}

	refusals := map[*Plan]*Obstacle{}
	onlyLacksHealthyPods := true
	for _, evicted := range podsByPlan {
		if refused := f.evictionRefusal(evicted); refused != nil {
			plan := f.evictedBy[evicted.pods[0]]
			refusals[plan] = refused
			onlyLacksHealthyPods = onlyLacksHealthyPods && refused.Cause == BudgetUsedUp
		}
	}
	// Any other refusal stops the drain wherever the pods would go.
	if !onlyLacksHealthyPods {
		return refusals
	}

	// The budget allows evictions now or may recover, so check whether the evicted pods find new Nodes.
	simulated := f.simulatePlacement(podsByPlan[0].budget)
	if simulated.allowsEviction {
		// If it refuses now, that ends when its Pending pods start on the first new Nodes.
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
