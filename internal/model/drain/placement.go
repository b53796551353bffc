package drain

import (
	"fmt"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/budgetoperator"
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

	affordableOrders := simulatedDrainsPerBudget / len(f.cluster.Nodes)
	orderCount := min(mostOrders, max(fewestOrders, affordableOrders))
	for i := range orderCount {
		sim := w.newSimulation(drainOrder(i))
		if sim.disruptionsAllowed <= 0 {
			result.allowsEviction = false
			// Unhealthy pods may recover, so continue with what the budget allows when all are healthy.
			sim.disruptionsAllowed = max(sim.disruptionsAllowed, maxDisruptions(b))
		}
		maps.Copy(result.stalls, sim.findNewStalls(result.stalls))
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
		if isUnscheduled(r.pod) || !r.alwaysFindsNode() {
			return false
		}
	}
	return true
}

// findNewStalls runs the simulation, and explains the first stall of each pool that is not yet known to stall.
func (sim *simulation) findNewStalls(known map[*Plan]*Obstacle) map[*Plan]*Obstacle {
	found := map[*Plan]*Obstacle{}
	for {
		stalled := sim.runUntilStalled()
		for _, pool := range stalled {
			if known[pool.plan] != nil || found[pool.plan] != nil {
				continue
			}
			if o := sim.stallObstacle(pool); o != nil {
				found[pool.plan] = o
			}
		}
		// A pool with a drain timeout moves on, after which another pool may stall.
		if !sim.expireDrainTimeouts(stalled) {
			return found
		}
	}
}

// expireDrainTimeouts ends the oldest drain of each stalled pool that has a timeout.
func (sim *simulation) expireDrainTimeouts(stalled []*poolProgress) (anyExpired bool) {
	for _, pool := range stalled {
		if pool.plan.Timeout > 0 {
			sim.finishDrain(pool, pool.draining[0])
			anyExpired = true
		}
	}
	return anyExpired
}

// stallObstacle returns why a pool has stalled. It is nil unless a pod of the budget lacks a Node.
// The cause is PodsLost if every order of Nodes must stall, and NoRoom if the drain may still finish.
func (sim *simulation) stallObstacle(pool *poolProgress) *Obstacle {
	waiting := sim.latestPendingOfBudget()
	if waiting == nil {
		return nil
	}

	evicted := budgetPods{budget: sim.workload.budget}
	for _, p := range sim.workload.budget.Pods {
		if sim.workload.forecast.evictedBy[p] == pool.plan && p.Healthy() {
			evicted.pods = append(evicted.pods, p)
		}
	}

	reason, fix := sim.whyPending(waiting, pool.plan)
	problem := "would block further evictions, because an evicted pod would be unable to start again: " + waiting.pod.Name + " " + reason
	if operator := budgetoperator.Of(sim.workload.budget); operator != nil && operator.Rebalances {
		// An operator such as Rook can make up for a pod that never comes back.
		return evicted.newObstacle(NoRoom, AtRisk, problem, "check that "+operator.Name+" has enough Nodes and disks to replace the pod")
	}

	// If more pods are left without a Node after all drains than the budget lets be down, no order of
	// drains can finish.
	tolerated := maxDisruptions(sim.workload.budget)
	if lost := sim.workload.minPodsLostWith(pool.plan); lost > tolerated && len(evicted.pods) > 0 {
		problem = fmt.Sprintf("allows only %s to be unavailable, but %s would be unable to start again after eviction; for example, %s %s", plural.Count(tolerated, "pod"), plural.Count(lost, "pod"), waiting.pod.Name, reason)
		return evicted.newObstacle(PodsLost, blockedUnlessBatchPods(evicted.pods), problem, fix)
	}
	return evicted.newObstacle(NoRoom, AtRisk, problem, fix)
}

// latestPendingOfBudget returns the Pending pod that the budget has waited for the shortest, or nil.
func (sim *simulation) latestPendingOfBudget() *replica {
	for _, r := range slices.Backward(sim.pending) {
		if r.countsInBudget {
			return r
		}
	}
	return nil
}
