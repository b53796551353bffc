package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// alwaysFindsNode is a shortcut, for a pod with a controller and these constraints on other pods:
//
//   - anti-affinity and spread by host. Each of the other pods excludes at most one of the open Nodes,
//     since no spread refuses a domain without pods.
//   - one spread by any other key. It never refuses the domain with the fewest pods, so it is enough
//     that every domain keeps a Node.
func (r *replica) alwaysFindsNode() bool {
	if !isReplaced(r.pod) || len(r.partners) > 0 {
		return false
	}

	excluded := 0
	for _, t := range r.rivals {
		if t.group.topologyKey != corev1.LabelHostname {
			return false
		}
		excluded += len(t.group.pods)
	}

	open := r.fit.floor
	wider := 0
	for _, c := range r.spreads {
		switch {
		case c.maxSkew < 1:
			return false
		case c.group.topologyKey == corev1.LabelHostname:
			excluded += len(c.group.pods)
			open = min(open, c.layout.floor)
		case c.layout.domains < max(1, c.minDomains):
			return false
		default:
			wider++
			open = min(open, c.layout.domainFloor)
		}
	}
	return wider <= 1 && open > excluded
}

// alwaysOpen is how many of some sites, in the order of their indexes, are open at every moment of the change.
func alwaysOpen(sites []*site) int {
	count := 0
	renewed := map[*Plan]int{}
	for _, s := range sites {
		switch {
		case s.origin == onDemand:
		case s.plan == nil:
			count++
		case s.plan.Fate == Updated, s.successor != nil && contains(sites, s.successor):
			renewed[s.plan]++
		}
	}

	for plan, nodes := range renewed {
		count += max(0, nodes-plan.Surge-plan.unavailable()-max(0, -plan.Growth))
	}
	return count
}

func contains(sites []*site, wanted *site) bool {
	_, found := slices.BinarySearchFunc(sites, wanted, func(a, b *site) int { return a.index - b.index })
	return found
}
