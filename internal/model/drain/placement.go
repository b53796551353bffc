package drain

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// The number of drain orders that are simulated per budget. A small cluster gets more: that is cheap,
// and order matters most.
const (
	fewestOrders             = 3
	mostOrders               = 16
	simulatedDrainsPerBudget = 500
)

// placement is the result of simulating where the evicted pods of one PodDisruptionBudget go.
type placement struct {
	// stalls has the plans whose drain, in some order of Nodes, waits for a pod that fits nowhere.
	stalls map[*Plan]*Obstacle
	// allowsEviction is true if the budget allows an eviction once the first new Nodes have joined.
	allowsEviction bool
}

// simulatePlacement simulates the planned drains in several orders of Nodes, to find pools whose drain
// stalls: an evicted pod fits on no Node, so its PodDisruptionBudget refuses the next eviction.
func (f *forecast) simulatePlacement(b *budget) placement {
	w := f.newBudgetWorkload(b)
	result := placement{stalls: map[*Plan]*Obstacle{}, allowsEviction: true}
	if shortcut.Allowed() && w.cannotStall() { // tests can turn this optimization off
		result.allowsEviction = b.Status.DisruptionsAllowed > 0
		return result
	}

	orders := min(mostOrders, max(fewestOrders, simulatedDrainsPerBudget/len(f.cluster.Nodes)))
	for order := range orders {
		sim := w.newSimulation(order)
		if sim.disruptionsAllowed <= 0 {
			// Unhealthy pods may recover, so continue as if they had.
			result.allowsEviction = false
			sim.disruptionsAllowed = max(sim.disruptionsAllowed, maxDisruptions(b))
		}
		sim.findStalls(result.stalls)
	}
	return result
}

// cannotStall reports whether every evicted pod of the budget provably finds a Node, so that no
// simulation is needed.
func (w *budgetWorkload) cannotStall() bool {
	for _, r := range w.replicas {
		if !r.countsInBudget {
			continue
		}
		if r.pod.NodeName == "" || !r.alwaysFindsNode() {
			return false
		}
	}
	return true
}

// findStalls runs the simulation, and adds an obstacle for each pool that stalls. A pool with a drain
// timeout continues.
func (sim *simulation) findStalls(stalls map[*Plan]*Obstacle) {
	for timedOut := true; timedOut; {
		stalled := sim.runUntilStalled()
		for _, pool := range stalled {
			if stalls[pool.plan] != nil {
				continue
			}
			if o := sim.stallObstacle(pool); o != nil {
				stalls[pool.plan] = o
			}
		}

		timedOut = false
		for _, pool := range stalled {
			if pool.plan.Timeout > 0 {
				sim.finishDrain(pool, pool.draining[0])
				timedOut = true
			}
		}
	}
}

// stallObstacle returns why a pool has stalled. It is nil unless a pod of the budget lacks a Node.
func (sim *simulation) stallObstacle(pool *poolProgress) *Obstacle {
	var waiting *replica
	for _, r := range sim.pending {
		if r.countsInBudget {
			waiting = r
		}
	}
	if waiting == nil {
		return nil
	}

	evicted := budgetPods{budget: sim.budget}
	for _, p := range sim.budget.Pods {
		if sim.forecast.evictedBy[p] == pool.plan && p.Healthy() {
			evicted.pods = append(evicted.pods, p)
		}
	}

	reason, fix := sim.whyPending(waiting, pool.plan)
	problem := "would block further evictions, because an evicted pod would be unable to start again: " + waiting.pod.Name + " " + reason
	if operator := operatorOfBudget(sim.budget); operator != nil && operator.Rebalances {
		return evicted.newObstacle(NoRoom, AtRisk, problem, "check that "+operator.Name+" has enough Nodes and disks to replace the pod")
	}

	// If more pods are left without a Node after all drains than the budget lets be down, no order of
	// drains can finish.
	tolerated := maxDisruptions(sim.budget)
	if lost := sim.minPodsLostWith(pool.plan); lost > tolerated && len(evicted.pods) > 0 {
		problem = fmt.Sprintf("allows only %s to be unavailable, but %s would be unable to start again after eviction; for example, %s %s", plural.Count(tolerated, "pod"), plural.Count(lost, "pod"), waiting.pod.Name, reason)
		return evicted.newObstacle(PodsLost, blockedUnlessBatchPods(evicted.pods), problem, fix)
	}
	return evicted.newObstacle(NoRoom, AtRisk, problem, fix)
}
