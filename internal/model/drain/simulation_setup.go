package drain

import (
	"cmp"
	"math/rand/v2"
	"slices"
)

// newSimulation prepares to play through a rollout for the pods of one PodDisruptionBudget. It sets up
// the moment before the first Node is cordoned: the pods are where they run today, and the Nodes that need
// not wait for a drain have joined.
//
// All simulations of w share its replicas and counters, so the previous one cannot be used afterwards.
func (w *budgetWorkload) newSimulation(order drainOrder) *simulation {
	nodes := w.forecast.nodes
	sim := &simulation{
		workload:           w,
		random:             rand.New(rand.NewPCG(uint64(order), 0)),
		states:             make([]nodeState, len(nodes.all)),
		replicasByNode:     make([][]*replica, len(nodes.all)),
		disruptionsAllowed: spareHealthyPods(w.budget),
	}
	for _, counter := range w.counters { // of pods per zone or host, for affinity and spread constraints
		*counter = newDomainCounter(counter.key)
	}

	sim.makeSchedulable(existingNode)
	for _, r := range w.replicas {
		r.node = nil
		if node, found := nodes.byName[r.pod.NodeName]; found {
			sim.bind(r, node)
		}
	}
	for _, r := range w.replicas {
		// A Pending pod that fits no Node today may start on a new one. If it does fit one, it waits for
		// something that is not simulated, and so never starts.
		if isUnscheduled(r.pod) && sim.chooseNode(r) == nil {
			sim.pending = append(sim.pending, r)
		}
	}

	sim.makeSchedulable(addedNode) // these replace no other Node
	sim.startPools(order)
	sim.schedule()
	return sim
}

// spareHealthyPods is status.disruptionsAllowed, except that it is negative if healthy pods are missing.
func spareHealthyPods(b *budget) int {
	if b.Status.DisruptionsAllowed != 0 {
		return int(b.Status.DisruptionsAllowed)
	}
	return int(min(0, b.Status.CurrentHealthy-b.Status.DesiredHealthy))
}

func (sim *simulation) makeSchedulable(from origin) {
	for _, node := range sim.workload.forecast.nodes.all {
		if node.origin == from {
			sim.setState(node, nodeSchedulable)
		}
	}
}

// startPools decides in which order the old Nodes of each pool go and the new ones come, and adds the
// first new ones.
func (sim *simulation) startPools(order drainOrder) {
	nodes := sim.workload.forecast.nodes
	rank := sim.drainRanks(order)
	plans := sim.workload.forecast.change.Plans // one for each pool
	for _, i := range sim.random.Perm(len(plans)) {
		plan := &plans[i]
		pool := &poolProgress{plan: plan, finalSize: nodes.finalSize(plan)}
		for _, n := range plan.Nodes {
			pool.notCordoned = append(pool.notCordoned, nodes.byName[n.Name])
		}
		slices.SortStableFunc(pool.notCordoned, func(a, b *simNode) int { return cmp.Compare(rank[a.index], rank[b.index]) })

		if plan.Outcome == Replaced {
			pool.notJoined = slices.Clone(nodes.scaleUpNodesByPlan[plan])
			for _, node := range pool.notCordoned {
				pool.notJoined = append(pool.notJoined, node.successor)
			}
			pool.notJoined = pool.notJoined[:pool.finalSize] // a pool that shrinks does not replace its last Nodes
		}
		sim.joinNewNodes(pool)
		sim.pools = append(sim.pools, pool)
	}
}

// drainOrder selects the order in which a simulation drains the Nodes, since the real one is unknown.
// Any value after the named ones is the seed of a random order.
type drainOrder int

const (
	scarceNodesFirst drainOrder = iota
	scarceNodesLast
)

// drainRanks returns a rank for each Node, by its index. The lowest is drained first.
func (sim *simulation) drainRanks(order drainOrder) []float64 {
	switch order {
	case scarceNodesFirst:
		ranks := sim.nodeScarcity()
		for i := range ranks {
			ranks[i] = -ranks[i]
		}
		return ranks
	case scarceNodesLast:
		return sim.nodeScarcity()
	}

	ranks := make([]float64, len(sim.states))
	for i := range ranks {
		ranks[i] = sim.random.Float64()
	}
	return ranks
}

// nodeScarcity scores each Node by how much the budget's pods depend on it. The fewer Nodes a pod fits,
// the more it adds to the Node that it runs on, and to those that it could move to.
func (sim *simulation) nodeScarcity() []float64 {
	scarcity := make([]float64, len(sim.states))
	seen := map[*nodeFit]bool{}
	for _, r := range sim.workload.replicas {
		if !r.countsInBudget || r.node == nil {
			continue
		}
		weight := 1 / float64(1+len(r.fit.fittingNodes))
		scarcity[r.node.index] += weight

		if seen[r.fit] {
			continue // a replica with the same constraints has already scored these Nodes
		}
		seen[r.fit] = true
		for _, node := range r.fit.fittingNodes {
			scarcity[node.index] += weight
		}
	}
	return scarcity
}
