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
	*budgetWorkload
	// completed has the plans that are assumed to have drained their Nodes.
	completed map[*Plan]bool
}

// minPodsLostWith returns the minimum number of the budget's pods that never run again after the change.
// It is 0 if the plan adds nothing to that number.
func (w *budgetWorkload) minPodsLostWith(plan *Plan) int {
	state := finalState{budgetWorkload: w, completed: map[*Plan]bool{}}
	for i := range w.forecast.Plans {
		other := &w.forecast.Plans[i]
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

func (s *simNode) hostMayRejoin() bool { return s.successor != nil && s.namedAfterReusableHost }

// mayRemain reports whether the Node may still be there in the final state.
func (state finalState) mayRemain(s *simNode) bool {
	switch {
	case s.origin != existingNode, !state.completed[s.plan]:
		return true
	case s.plan.Outcome == Updated, s.hostMayRejoin():
		return true
	}
	return s.plan.KeptNodes > 0
}

// countLostPods counts the pods that fit no remaining Node, plus the replicas for which anti-affinity
// leaves no domain.
func (state finalState) countLostPods() int {
	stranded := map[*Plan][]*pod{}
	avoidingEachOther := map[*podGroup][]*replica{}
	for _, p := range healthyPods(state.budget.Pods) {
		r := state.byPod[p]
		currentNode := state.forecast.nodes.byName[p.NodeName]
		switch {
		case r == nil, currentNode == nil:
			// The pod or its Node is not simulated.
		case currentNode.plan != nil && !r.countsInBudget:
			// Its eviction does not use up the budget.
		case state.completed[currentNode.plan] && state.isStranded(r, currentNode):
			stranded[currentNode.plan] = append(stranded[currentNode.plan], p)
		default:
			if groups := state.forecast.resolver().selfAntiAffinityGroups(p); len(groups) > 0 && !isDaemonOrStatic(p) {
				avoidingEachOther[groups[0]] = append(avoidingEachOther[groups[0]], r)
			}
		}
	}

	lost := 0
	for plan, pods := range stranded {
		lost += len(pods) - maxPodsOnNodes(pods, plan.KeptNodes)
	}
	for group, replicas := range avoidingEachOther {
		lost += max(0, len(replicas)-state.maxRunning(replicas, group.topologyKey))
	}
	return lost
}

// isStranded reports whether a pod is lost once its Node is drained.
func (state finalState) isStranded(r *replica, currentNode *simNode) bool {
	if r.isNeverRecreated() {
		return true
	}
	if currentNode.plan.Outcome == Updated || currentNode.hostMayRejoin() {
		return false
	}

	for _, s := range state.forecast.nodes.all {
		if s == currentNode || !r.fit.canEverRunOn(s) {
			continue
		}
		if state.mayRemain(s) {
			return false
		}
	}
	return true
}

// maxRunning returns how many of the replicas can run at most, if each needs a topology domain of its own.
func (state finalState) maxRunning(replicas []*replica, topologyKey string) int {
	candidates := sets.New[*simNode]()
	occupied := sets.New[string]()
	distinctFits := sets.New[*nodeFit]()
	for _, r := range replicas {
		currentNode := state.forecast.nodes.byName[r.pod.NodeName]
		candidates.Insert(currentNode)
		occupied.Insert(currentNode.object.Labels[topologyKey])
		distinctFits.Insert(r.fit)
	}
	// Anti-affinity is checked only at scheduling, so replicas that already share a domain set no
	// limit.
	if len(occupied) < len(replicas) {
		return len(replicas)
	}

	for ft := range distinctFits {
		for _, s := range state.forecast.nodes.all {
			if ft.canEverRunOn(s) {
				candidates.Insert(s)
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
	perPlan := map[*Plan]int{}
	for s := range candidates {
		domain, found := s.object.Labels[topologyKey]
		if !found || s.origin == onDemandNode {
			return 0, false
		}
		if state.mayRemain(s) {
			domains.Insert(domain)
			perPlan[s.plan]++
		}
	}

	nodes := 0
	for plan, count := range perPlan {
		if state.completed[plan] {
			count = min(count, state.forecast.nodes.finalSize(plan))
		}
		nodes += count
	}
	return min(len(domains), nodes), true
}

// maxPodsOnNodes returns the most of these pods that so many Nodes hold together.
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
