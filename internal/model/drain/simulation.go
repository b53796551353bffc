package drain

import (
	"math/rand/v2"
	"slices"
)

type nodeState uint8

const (
	nodeAbsent nodeState = iota
	nodeSchedulable
	nodeCordoned
)

// simulation plays through the drains of all pools in one order of Nodes, to see whether one
// PodDisruptionBudget blocks them.
//
// For example, two replicas with minAvailable: 1 select a zone, and run on its only Node. The pool has
// no surge. The first eviction uses up the budget, and that pod stays Pending, because the new Node
// joins only after the drain. The second pod is never evicted, so the pool stalls.
type simulation struct {
	workload *budgetWorkload
	random   *rand.Rand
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
	for _, node := range slices.Clone(pool.draining) {
		blockedByBudget := false
		for _, r := range slices.Clone(sim.replicasByNode[node.index]) {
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
			sim.finishDrain(pool, node)
			moved = true
		}
	}
	return sim.schedule() || moved
}

// finishDrain ends the drain of a Node, whatever still runs there.
func (sim *simulation) finishDrain(pool *poolProgress, node *simNode) {
	pool.draining = slices.DeleteFunc(pool.draining, func(other *simNode) bool { return other == node })
	if pool.plan.Outcome == Updated { // in place, so the same Node returns
		sim.setState(node, nodeSchedulable)
		pool.joined++
		return
	}

	for _, r := range slices.Clone(sim.replicasByNode[node.index]) {
		sim.evict(r)
	}
	sim.setState(node, nodeAbsent)
	sim.joinNewNodes(pool)
}

func (sim *simulation) evict(r *replica) {
	node := r.node
	sim.countReplica(r, -1)
	sim.replicasByNode[node.index] = slices.DeleteFunc(sim.replicasByNode[node.index], func(other *replica) bool { return other == r })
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
		if r.isNeverRecreated() {
			continue
		}
		if lastUnschedulable != nil && r.schedulesLike(lastUnschedulable) {
			continue // searching all Nodes again for the same constraints would be slow
		}
		node := sim.chooseNode(r)
		if node == nil {
			lastUnschedulable = r
			continue
		}

		sim.bind(r, node)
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
		node := usable[(start+i)%len(usable)]
		if sim.states[node.index] != nodeSchedulable {
			continue
		}
		if result, _ := f.check(node); result == fits {
			return node
		}
	}
	return nil
}

func (sim *simulation) bind(r *replica, node *simNode) {
	r.node = node
	sim.replicasByNode[node.index] = append(sim.replicasByNode[node.index], r)
	sim.countReplica(r, 1)
}

// countReplica updates the number of pods per zone or host that affinity and spread constraints read.
// delta is 1 when the replica arrives on its Node, and -1 when it leaves.
func (sim *simulation) countReplica(r *replica, delta int) {
	for _, counter := range r.countedBy {
		counter.countPod(r.node, sim.states[r.node.index], delta)
	}
}

// setState recounts the Node and its pods, because its state decides whether a constraint counts them.
func (sim *simulation) setState(node *simNode, state nodeState) {
	sim.countNodeAndPods(node, -1)
	sim.states[node.index] = state
	sim.countNodeAndPods(node, 1)
}

func (sim *simulation) countNodeAndPods(node *simNode, delta int) {
	for _, counter := range sim.workload.spreadCounters {
		counter.countNode(node, sim.states[node.index], delta)
	}
	for _, r := range sim.replicasByNode[node.index] {
		sim.countReplica(r, delta)
	}
}
