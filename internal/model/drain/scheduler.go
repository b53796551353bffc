package drain

import (
	"math"
	"slices"
)

// filter decides which Nodes can take a Pending pod in a simulated drain, like the filter plugins of
// kube-scheduler. It is valid until another pod moves.
type filter struct {
	replica *replica
	// maxPodsBySpread has the result of maxPodsInDomain for each of the replica's spread constraints.
	maxPodsBySpread []int
}

func (r *replica) newFilter() filter {
	f := filter{replica: r}
	for _, constraint := range r.spreads {
		f.maxPodsBySpread = append(f.maxPodsBySpread, constraint.maxPodsInDomain(r.pod))
	}
	return f
}

// check returns the first constraint that the Node violates, or fits. For an affinity term or a spread
// constraint, it also returns the counter that has the matching pods of each topology domain.
func (f filter) check(node *simNode) (fitResult, *domainCounter) {
	if nodeResult := f.replica.fit.results[node.index]; nodeResult != fits {
		return nodeResult, nil
	}
	for _, counter := range f.replica.antiAffinity {
		if counter.hasPodInDomainOf(node) {
			return violatesAntiAffinity, counter
		}
	}
	for _, counter := range f.replica.affinity {
		if !counter.satisfiesAffinity(f.replica.pod, node) {
			return violatesAffinity, counter
		}
	}

	for i, constraint := range f.replica.spreads {
		domain, found := constraint.counter.domain(node)
		withinSkew := found && constraint.counter.podsByDomain[domain] <= f.maxPodsBySpread[i]
		if !withinSkew && !node.isLabelUnknown(constraint.counter.topologyKey()) {
			return violatesSpread, constraint.counter
		}
	}
	return fits, nil
}

// schedulesLike reports whether every filter gives two replicas the same answer.
func (r *replica) schedulesLike(other *replica) bool {
	if r.fit != other.fit || !slices.Equal(r.countedBy, other.countedBy) {
		return false
	}
	sameAffinity := slices.Equal(r.antiAffinity, other.antiAffinity) && slices.Equal(r.affinity, other.affinity)
	return sameAffinity && slices.Equal(r.spreads, other.spreads)
}

// maxPodsInDomain returns how many pods a domain may already have and still take p.
// With maxSkew 1 and zones that have 2, 1 and 1 of p's fellow replicas, that is 1.
func (constraint spread) maxPodsInDomain(p *pod) int {
	counter := constraint.counter
	limit := constraint.maxSkew
	if counter.selects(p) {
		limit--
	}

	domainCount := len(counter.nodesByDomain)
	mustHaveEmptyDomain := domainCount > counter.podsInKnownDomains
	if domainCount < constraint.minDomains || mustHaveEmptyDomain {
		return limit // the global minimum is zero
	}

	globalMinimum := math.MaxInt32
	for domain := range counter.nodesByDomain {
		globalMinimum = min(globalMinimum, counter.podsByDomain[domain])
	}
	return limit + globalMinimum
}
