package drain

import (
	"cmp"
	"math/rand/v2"
	"slices"
)

type nodeState uint8

const (
	nodeAbsent nodeState = iota
	nodeSchedulable
	nodeCordoned
)

// The first two simulations drain scarce Nodes (see drainRanks) first and last. All later orders are
// random, seeded with their number.
const (
	scarceNodesFirst = iota
	scarceNodesLast
)

// simulation plays through the drains of all pools in one order of Nodes, to see whether one
// PodDisruptionBudget blocks them.
//
// For example, two replicas with minAvailable: 1 select a zone, and run on its only Node. The pool has
// no surge. The first eviction uses up the budget, and that pod stays Pending, because the new Node
// joins only after the drain. The second pod is never evicted, so the pool stalls.
type simulation struct {
	*budgetWorkload
	random *rand.Rand
	// states and replicasByNode are indexed by simNode.index.
	states         []nodeState
	replicasByNode [][]*replica
	pools          []*poolProgress

	pending []*replica
	// disruptionsAllowed is negative while the budget has too few healthy pods.
	disruptionsAllowed int
}

// poolProgress is the progress of one pool's drains.
type poolProgress struct {
	plan      *Plan
	finalSize int
	// notCordoned and draining are old Nodes, and notJoined are new ones.
	notCordoned []*simNode
	draining    []*simNode
	notJoined   []*simNode
	joined      int
}

func (pool *poolProgress) schedulableNodes() int { return len(pool.notCordoned) + pool.joined }

// machines returns the pool's present size. An old Machine counts until it is drained.
func (pool *poolProgress) machines() int { return pool.schedulableNodes() + len(pool.draining) }

// newSimulation sets up the moment before the first cordon.
func (w *budgetWorkload) newSimulation(order int) *simulation {
	nodes := w.forecast.nodes
	status := w.budget.Status
	sim := &simulation{
		budgetWorkload: w,
		random:         rand.New(rand.NewPCG(uint64(order), 0)),
		states:         make([]nodeState, len(nodes.all)),
		replicasByNode: make([][]*replica, len(nodes.all)),
		// The status never goes below zero, so compute the shortfall of a budget that is used up.
		disruptionsAllowed: int(cmp.Or(status.DisruptionsAllowed, min(0, status.CurrentHealthy-status.DesiredHealthy))),
	}
	for _, counter := range w.counters {
		*counter = domainCounter{counterKey: counter.counterKey, podsByDomain: map[string]int{}, nodesByDomain: map[string]int{}}
	}

	sim.makeSchedulable(existingNode)
	for _, r := range w.replicas {
		r.node = nil
		if s, found := nodes.byName[r.pod.NodeName]; found {
			sim.bind(r, s)
		}
	}
	for _, r := range w.replicas {
		// Retry a Pending pod only if no Node fits it now. Otherwise it waits for something unknown,
		// and stays Pending.
		if r.pod.NodeName == "" && sim.chooseNode(r) == nil {
			sim.pending = append(sim.pending, r)
		}
	}

	sim.makeSchedulable(addedNode)
	sim.startPools(order)
	sim.schedule()
	return sim
}

// makeSchedulable adds the Nodes of one origin: those that exist now, or those that the change adds
// without a drain.
func (sim *simulation) makeSchedulable(from origin) {
	for _, s := range sim.forecast.nodes.all {
		if s.origin == from {
			sim.setState(s, nodeSchedulable)
		}
	}
}

// startPools decides in which order the old Nodes of each pool go and the new ones come, and adds the
// first new ones.
func (sim *simulation) startPools(order int) {
	nodes := sim.forecast.nodes
	rank := sim.drainRanks(order)
	for _, i := range sim.random.Perm(len(sim.forecast.Plans)) {
		plan := &sim.forecast.Plans[i]
		pool := &poolProgress{plan: plan, finalSize: nodes.finalSize(plan)}
		for _, n := range plan.Nodes {
			pool.notCordoned = append(pool.notCordoned, nodes.byName[n.Name])
		}
		slices.SortStableFunc(pool.notCordoned, func(a, b *simNode) int { return cmp.Compare(rank[a.index], rank[b.index]) })

		if plan.Outcome == Replaced {
			pool.notJoined = slices.Clone(nodes.scaleUpNodesByPlan[plan])
			for _, s := range pool.notCordoned {
				pool.notJoined = append(pool.notJoined, s.successor)
			}
			pool.notJoined = pool.notJoined[:pool.finalSize]
		}
		sim.joinNewNodes(pool)
		sim.pools = append(sim.pools, pool)
	}
}

// drainRanks returns a rank for each Node; the lowest is drained first. A Node is scarce if pods that
// fit on few Nodes run there, or could. Replicas with the same constraints share one nodeFit, whose
// Nodes are weighted only once.
func (sim *simulation) drainRanks(order int) []float64 {
	rank := make([]float64, len(sim.states))
	if order > scarceNodesLast {
		for i := range rank {
			rank[i] = sim.random.Float64()
		}
		return rank
	}

	seen := map[*nodeFit]bool{}
	for _, r := range sim.replicas {
		if !r.countsInBudget || r.node == nil {
			continue
		}
		weight := 1 / float64(1+len(r.fit.fittingNodes))
		if order == scarceNodesFirst {
			weight = -weight
		}

		rank[r.node.index] += weight
		if !seen[r.fit] {
			seen[r.fit] = true
			for _, s := range r.fit.fittingNodes {
				rank[s.index] += weight
			}
		}
	}
	return rank
}

// runUntilStalled drains as far as possible, and returns the pools that the budget still blocks.
func (sim *simulation) runUntilStalled() []*poolProgress {
	for moved := true; moved; {
		moved = false
		for _, pool := range sim.pools {
			sim.cordonOldNodes(pool)
		}
		for _, pool := range sim.pools {
			moved = sim.evictPods(pool) || moved
		}
	}
	return slices.DeleteFunc(slices.Clone(sim.pools), func(pool *poolProgress) bool { return len(pool.draining) == 0 })
}

// joinNewNodes adds as many Nodes as maxSurge allows.
func (sim *simulation) joinNewNodes(pool *poolProgress) {
	for len(pool.notJoined) > 0 && pool.machines() < pool.finalSize+pool.plan.Surge {
		sim.setState(pool.notJoined[0], nodeSchedulable)
		pool.notJoined = pool.notJoined[1:]
		pool.joined++
	}
}

// cordonOldNodes begins as many drains as maxUnavailable allows.
func (sim *simulation) cordonOldNodes(pool *poolProgress) {
	for len(pool.notCordoned) > 0 && pool.schedulableNodes() > pool.finalSize-pool.plan.effectiveUnavailable() {
		sim.setState(pool.notCordoned[0], nodeCordoned)
		pool.draining = append(pool.draining, pool.notCordoned[0])
		pool.notCordoned = pool.notCordoned[1:]
	}
}

// evictPods goes once over the cordoned Nodes, and reports whether anything happened.
func (sim *simulation) evictPods(pool *poolProgress) (moved bool) {
	for _, s := range slices.Clone(pool.draining) {
		blockedByBudget := false
		for _, r := range slices.Clone(sim.replicasByNode[s.index]) {
			switch {
			case r.countsInBudget && sim.disruptionsAllowed <= 0:
				blockedByBudget = true
			case r.isEvictable:
				sim.evict(r)
				moved = true
			}
		}

		if !blockedByBudget {
			sim.schedule()
			sim.finishDrain(pool, s)
			moved = true
		}
	}
	return sim.schedule() || moved
}

// finishDrain ends the drain of a Node, whatever still runs there.
func (sim *simulation) finishDrain(pool *poolProgress, s *simNode) {
	pool.draining = slices.DeleteFunc(pool.draining, func(other *simNode) bool { return other == s })
	if pool.plan.Outcome == Updated { // in place, so the same Node returns
		sim.setState(s, nodeSchedulable)
		pool.joined++
		return
	}

	for _, r := range slices.Clone(sim.replicasByNode[s.index]) {
		sim.evict(r)
	}
	sim.setState(s, nodeAbsent)
	sim.joinNewNodes(pool)
}

func (sim *simulation) evict(r *replica) {
	s := r.node
	sim.countReplica(r, -1)
	sim.replicasByNode[s.index] = slices.DeleteFunc(sim.replicasByNode[s.index], func(other *replica) bool { return other == r })
	r.node = nil

	sim.pending = append(sim.pending, r)
	if r.countsInBudget {
		sim.disruptionsAllowed--
	}
}

// schedule starts the pending replicas that fit, and reports whether any did.
func (sim *simulation) schedule() (started bool) {
	var lastUnschedulable *replica
	for _, r := range sim.pending {
		if r.isNeverRecreated() || (lastUnschedulable != nil && r.schedulesLike(lastUnschedulable)) {
			continue
		}
		s := sim.chooseNode(r)
		if s == nil {
			lastUnschedulable = r
			continue
		}

		sim.bind(r, s)
		started = true
		if r.countsInBudget {
			sim.disruptionsAllowed++
		}
	}
	sim.pending = slices.DeleteFunc(sim.pending, func(r *replica) bool { return r.node != nil })
	return started
}

func (r *replica) isNeverRecreated() bool { return !isRecreated(r.pod) }

// chooseNode returns a random schedulable Node that fits, or nil. It does not score Nodes.
func (sim *simulation) chooseNode(r *replica) *simNode {
	usable := r.fit.fittingNodes
	f := r.newFilter()
	start := sim.random.IntN(max(1, len(usable)))
	for i := range usable {
		s := usable[(start+i)%len(usable)]
		if sim.states[s.index] != nodeSchedulable {
			continue
		}
		if result, _ := f.check(s); result == fits {
			return s
		}
	}
	return nil
}

func (sim *simulation) bind(r *replica, s *simNode) {
	r.node = s
	sim.replicasByNode[s.index] = append(sim.replicasByNode[s.index], r)
	sim.countReplica(r, 1)
}

// countReplica adds a replica to the counters of its topology domains (delta 1), or removes it (delta
// -1).
func (sim *simulation) countReplica(r *replica, delta int) {
	for _, counter := range r.countedBy {
		counter.countPod(r.node, sim.states[r.node.index], delta)
	}
}

func (sim *simulation) setState(s *simNode, state nodeState) {
	sim.countNodeAndPods(s, -1)
	sim.states[s.index] = state
	sim.countNodeAndPods(s, 1)
}

func (sim *simulation) countNodeAndPods(s *simNode, delta int) {
	for _, counter := range sim.spreadCounters {
		counter.countNode(s, sim.states[s.index], delta)
	}
	for _, r := range sim.replicasByNode[s.index] {
		sim.countReplica(r, delta)
	}
}
