package drain

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
)

// finalState is the most optimistic state of the cluster after some pools have been drained. If even
// then too few pods of a PodDisruptionBudget can run, no order of drains can finish.
//
// For example, three replicas select one pool, and avoid each other's Nodes. Their budget has
// minAvailable: 2, so it can lose one.
//
//	The pool shrinks to two Nodes   One replica is lost, and the drain finishes.
//	The pool shrinks to one Node    Two would be lost, whichever Node stays, so the drain is blocked.
type finalState struct {
	workload *budgetWorkload
	nodes    *simNodes
	// completed has the pools, by their Plan, that are assumed to have drained their Nodes.
	completed map[*Plan]bool
}

// minPodsLostWith returns the minimum number of the budget's pods that never run again after the change.
// It is 0 if the plan adds nothing to that number.
func (w *budgetWorkload) minPodsLostWith(plan *Plan) int {
	state := finalState{workload: w, nodes: w.forecast.nodes, completed: map[*Plan]bool{}}
	for i := range w.forecast.change.Plans {
		other := &w.forecast.change.Plans[i]
		// A plan with a timeout, or a tentative one, need not complete under the budget.
		state.completed[other] = other.Timeout == 0 && !other.Tentative
	}

	state.completed[plan] = false
	lostWithoutPlan := state.countLostPods()
	state.completed[plan] = true
	if lost := state.countLostPods(); lost > lostWithoutPlan {
		return lost
	}
	return 0
}

// hostMayRejoin reports whether a bare metal Node that is replaced may come back with its name and disks.
func (node *simNode) hostMayRejoin() bool {
	return node.successor != nil && node.namedAfterReusableHost
}

// mayRemain reports whether the Node may still be there in the final state.
func (state finalState) mayRemain(node *simNode) bool {
	if node.origin != existingNode || !state.completed[node.plan] {
		return true // it is new, or is not drained
	}
	mayReturn := node.plan.Outcome == Updated || node.hostMayRejoin()
	maySurviveScaleDown := node.plan.KeptNodes > 0
	return mayReturn || maySurviveScaleDown
}

// countLostPods counts the pods that fit no remaining Node, plus the replicas for which anti-affinity
// leaves no domain.
func (state finalState) countLostPods() int {
	losable := state.losablePods()
	lost := 0
	for plan, pods := range losable.stranded {
		// At best, a scale-down keeps the Nodes that have the most of these pods.
		lost += len(pods) - maxPodsOnNodes(pods, plan.KeptNodes)
	}
	for group, replicas := range losable.avoidingEachOther {
		lost += max(0, len(replicas)-state.maxRunning(replicas, group.topologyKey))
	}
	return lost
}

// losablePods are the healthy pods of the budget that may not run again. No pod is listed twice.
type losablePods struct {
	// stranded pods cannot move, for example because of a local volume.
	stranded map[*Plan][]*pod
	// avoidingEachOther are grouped by their first anti-affinity term that selects themselves.
	avoidingEachOther map[*podGroup][]*replica
}

func (state finalState) losablePods() losablePods {
	stranded := map[*Plan][]*pod{}
	avoidingEachOther := map[*podGroup][]*replica{}
	for _, p := range healthyPods(state.workload.budget.Pods) {
		r := state.workload.byPod[p]
		currentNode := state.nodes.byName[p.NodeName]
		switch {
		case r == nil, currentNode == nil:
			// The pod or its Node is not simulated.
		case currentNode.isInDrainedPool() && !r.countsInBudget:
			// Its eviction does not use up the budget.
		case state.completed[currentNode.plan] && state.isStranded(r, currentNode):
			stranded[currentNode.plan] = append(stranded[currentNode.plan], p)
		default:
			if groups := state.workload.forecast.resolver().selfAntiAffinityGroups(p); len(groups) > 0 && !isDaemonOrStatic(p) {
				avoidingEachOther[groups[0]] = append(avoidingEachOther[groups[0]], r)
			}
		}
	}
	return losablePods{stranded: stranded, avoidingEachOther: avoidingEachOther}
}

// isStranded reports whether a pod is lost once its Node is drained.
func (state finalState) isStranded(r *replica, currentNode *simNode) bool {
	if r.isNeverRecreated() {
		return true
	}
	if currentNode.plan.Outcome == Updated || currentNode.hostMayRejoin() {
		return false
	}

	for _, node := range state.nodes.all {
		if node == currentNode || !r.fit.canEverRunOn(node) {
			continue
		}
		if state.mayRemain(node) {
			return false
		}
	}
	return true
}

// maxRunning returns how many of the replicas can run at most, if each needs a topology domain of its own.
func (state finalState) maxRunning(replicas []*replica, topologyKey string) int {
	candidates := sets.New[*simNode]()
	occupied := sets.New[string]()
	distinctFits := sets.New[*nodeFit]() // replicas with the same node selector, tolerations and volumes share one
	for _, r := range replicas {
		currentNode := state.nodes.byName[r.pod.NodeName]
		candidates.Insert(currentNode)
		occupied.Insert(currentNode.object.Labels[topologyKey])
		distinctFits.Insert(r.fit)
	}
	// Anti-affinity is checked only at scheduling, so replicas that already share a domain set no
	// limit.
	if len(occupied) < len(replicas) {
		return len(replicas)
	}

	for fit := range distinctFits {
		for _, node := range state.nodes.all {
			if fit.canEverRunOn(node) {
				candidates.Insert(node)
			}
		}
	}

	if capacity, limited := state.capacity(candidates, topologyKey); limited {
		return capacity
	}
	return len(replicas)
}

// capacity returns how many replicas the Nodes can hold in the end. Each needs a domain of its own, and
// a Node that its pool keeps. There is no limit if a Node is in no domain, or an autoscaler can add more.
func (state finalState) capacity(candidates sets.Set[*simNode], topologyKey string) (replicas int, limited bool) {
	domains := sets.New[string]()
	nodesByPlan := map[*Plan]int{}
	for node := range candidates {
		domain, found := node.object.Labels[topologyKey]
		if !found || node.origin == onDemandNode {
			return 0, false
		}
		if state.mayRemain(node) {
			domains.Insert(domain)
			nodesByPlan[node.plan]++
		}
	}

	nodes := 0
	for plan, count := range nodesByPlan {
		if state.completed[plan] {
			count = min(count, state.nodes.finalSize(plan))
		}
		nodes += count
	}
	return min(len(domains), nodes), true
}

// maxPodsOnNodes returns how many of the pods run on the given number of Nodes, if those are the fullest.
func maxPodsOnNodes(pods []*pod, nodes int) int {
	perNode := map[string]int{}
	for _, p := range pods {
		perNode[p.NodeName]++
	}

	counts := slices.Sorted(maps.Values(perNode))
	most := 0
	for _, count := range counts[max(0, len(counts)-nodes):] {
		most += count
	}
	return most
}
