package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// alwaysFindsNode reports whether an evicted pod is sure to find a Node, so that its drain needs no
// simulation. It compares the fewest Nodes that are ever schedulable with the most that other pods can
// exclude. Three replicas with anti-affinity by host exclude at most three Nodes, so four are enough.
//
// That argument holds for a pod with a controller and at most these constraints:
//
//   - Anti-affinity and topology spread by host. Each pod excludes only its own Node, since no spread
//     constraint refuses a domain without pods.
//   - One spread constraint by another key, such as the zone. It never refuses the zone with the fewest
//     pods. That may be any zone, so each must have enough Nodes.
func (r *replica) alwaysFindsNode() bool {
	if !isRecreated(r.pod) || len(r.affinity) > 0 {
		return false
	}

	excludedNodes := 0
	for _, term := range r.antiAffinity {
		if term.topologyKey() != corev1.LabelHostname {
			return false
		}
		selectedPods := term.key.group.pods
		excludedNodes += len(selectedPods)
	}

	schedulableNodes := r.fit.minSchedulable // among those that its node selector, tolerations and volumes allow
	nonHostSpreads := 0
	for _, constraint := range r.spreads {
		eligibleNodes := constraint.counter.key.layout
		switch {
		case constraint.maxSkew < 1: // invalid, and would refuse even a domain without pods
			return false
		case constraint.counter.topologyKey() == corev1.LabelHostname:
			selectedPods := constraint.counter.key.group.pods
			excludedNodes += len(selectedPods)
			schedulableNodes = min(schedulableNodes, eligibleNodes.minSchedulable)
		case eligibleNodes.domains < max(1, constraint.minDomains):
			return false // with too few domains, even the emptiest may be refused
		default:
			nonHostSpreads++
			schedulableNodes = min(schedulableNodes, eligibleNodes.minSchedulablePerDomain)
		}
	}
	return nonHostSpreads <= 1 && schedulableNodes > excludedNodes
}

// countAlwaysSchedulable returns a lower bound for how many of the Nodes are schedulable at any moment
// of the rollouts. They must be sorted by index. An old Node and its replacement count as one.
func countAlwaysSchedulable(nodes []*simNode) int {
	count := 0
	returningByPlan := map[*Plan]int{}
	for _, node := range nodes {
		switch {
		case node.origin == onDemandNode:
			// It may never exist.
		case !node.isInDrainedPool():
			count++
		case node.returnsAmong(nodes):
			returningByPlan[node.plan]++
		}
	}

	for plan, returning := range returningByPlan {
		drainedAtOnce := plan.Surge + plan.effectiveUnavailable()
		scaledDown := max(0, -plan.Growth)
		count += max(0, returning-drainedAtOnce-scaledDown)
	}
	return count
}

// returnsAmong reports whether a drained Node is updated in place, or replaced by one of the given Nodes.
func (node *simNode) returnsAmong(nodes []*simNode) bool {
	if node.plan.Outcome == Updated {
		return true
	}
	return node.successor != nil && containsNode(nodes, node.successor)
}

func containsNode(sorted []*simNode, wanted *simNode) bool {
	_, found := slices.BinarySearchFunc(sorted, wanted, func(a, b *simNode) int { return a.index - b.index })
	return found
}
