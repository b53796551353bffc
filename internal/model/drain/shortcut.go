package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// alwaysFindsNode reports whether an evicted pod is sure to find a schedulable Node, so that its drain
// needs no simulation. It is true only for a pod with a controller and at most these constraints:
//
//   - anti-affinity and spread by host. Each other pod excludes at most one Node, since no spread
//     refuses a domain without pods.
//   - one spread by any other key. It never refuses the domain with the fewest pods, so it is enough
//     that every domain keeps a Node.
func (r *replica) alwaysFindsNode() bool {
	if !isRecreated(r.pod) || len(r.affinity) > 0 {
		return false
	}

	excludedNodes := 0
	for _, counter := range r.antiAffinity {
		if counter.group.topologyKey != corev1.LabelHostname {
			return false
		}
		excludedNodes += len(counter.group.pods)
	}

	schedulableNodes := r.fit.minSchedulable
	nonHostSpreads := 0
	for _, c := range r.spreads {
		switch {
		case c.maxSkew < 1:
			return false
		case c.group.topologyKey == corev1.LabelHostname:
			excludedNodes += len(c.group.pods)
			schedulableNodes = min(schedulableNodes, c.layout.minSchedulable)
		case c.layout.domains < max(1, c.minDomains):
			return false
		default:
			nonHostSpreads++
			schedulableNodes = min(schedulableNodes, c.layout.minSchedulablePerDomain)
		}
	}
	return nonHostSpreads <= 1 && schedulableNodes > excludedNodes
}

// countAlwaysSchedulable returns how many of the nodes, sorted by index, are schedulable at every
// moment of the change. A Node that is drained counts only if it returns, or its successor is in the
// list.
func countAlwaysSchedulable(nodes []*simNode) int {
	count := 0
	returningByPlan := map[*Plan]int{}
	for _, s := range nodes {
		switch {
		case s.origin == onDemandNode:
			// It may never exist.
		case s.plan == nil:
			count++
		case s.plan.Outcome == Updated, s.successor != nil && containsNode(nodes, s.successor):
			returningByPlan[s.plan]++
		}
	}

	// Subtract the Nodes that a pool drains at once, and those by which it shrinks.
	for plan, returning := range returningByPlan {
		count += max(0, returning-plan.Surge-plan.effectiveUnavailable()-max(0, -plan.Growth))
	}
	return count
}

func containsNode(sorted []*simNode, wanted *simNode) bool {
	_, found := slices.BinarySearchFunc(sorted, wanted, func(a, b *simNode) int { return a.index - b.index })
	return found
}
