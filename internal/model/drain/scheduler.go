package drain

import (
	"math"
	"slices"
)

// domainCounter counts the pods of a group in each topology domain, as kube-scheduler's
// InterPodAffinity and PodTopologySpread filters do. Those are in k8s.io/kubernetes, which cannot be imported.
type domainCounter struct {
	counterKey
	podsByDomain map[string]int
	// total is the sum over all known domains.
	total               int
	podsInUnknownDomain int

	// nodesByDomain counts the eligible Nodes, for a spread constraint.
	nodesByDomain map[string]int
}

func (dc *domainCounter) domain(s *simNode) (name string, found bool) {
	name, found = s.object.Labels[dc.group.topologyKey]
	return name, found
}

func (dc *domainCounter) isEligible(s *simNode, state nodeState) bool {
	switch {
	case state == nodeAbsent:
		return false
	case state == nodeCordoned && dc.honorsTaints:
		return false
	}
	return dc.layout == nil || dc.layout.eligible[s.index]
}

func (dc *domainCounter) countPod(s *simNode, state nodeState, delta int) {
	if !dc.isEligible(s, state) {
		return
	}
	if domain, found := dc.domain(s); found {
		dc.podsByDomain[domain] += delta
		dc.total += delta
	} else if s.isLabelUnknown(dc.group.topologyKey) {
		dc.podsInUnknownDomain += delta
	}
}

func (dc *domainCounter) countNode(s *simNode, state nodeState, delta int) {
	if !dc.isEligible(s, state) {
		return
	}
	if domain, found := dc.domain(s); found {
		dc.nodesByDomain[domain] += delta
		if dc.nodesByDomain[domain] == 0 {
			delete(dc.nodesByDomain, domain)
		}
	}
}

func (dc *domainCounter) hasPodInDomainOf(s *simNode) bool {
	domain, found := dc.domain(s)
	return found && dc.podsByDomain[domain] > 0
}

func (dc *domainCounter) satisfiesAffinity(p *pod, s *simNode) bool {
	if _, found := dc.domain(s); !found {
		return s.isLabelUnknown(dc.group.topologyKey)
	}
	if dc.total == 0 && dc.group.members[p] {
		return true // the first pod of a group with affinity to itself may run anywhere
	}
	return dc.podsInUnknownDomain > 0 || dc.hasPodInDomainOf(s)
}

// maxPodsInDomain returns how many pods a domain may already have and still take p.
func (c spread) maxPodsInDomain(p *pod) int {
	limit := c.maxSkew
	if c.group.members[p] {
		limit--
	}
	if len(c.nodesByDomain) < c.minDomains || len(c.nodesByDomain) > c.total {
		return limit // too few domains, or an empty one, make the global minimum zero
	}

	fewest := math.MaxInt32
	for domain := range c.nodesByDomain {
		fewest = min(fewest, c.podsByDomain[domain])
	}
	return limit + fewest
}

// filter checks Nodes for a pending replica. It is valid until another replica moves.
type filter struct {
	*replica
	maxPodsBySpread []int
}

func (r *replica) newFilter() filter {
	f := filter{replica: r}
	for _, c := range r.spreads {
		f.maxPodsBySpread = append(f.maxPodsBySpread, c.maxPodsInDomain(r.pod))
	}
	return f
}

// check returns the first scheduling filter that the Node fails, and the counter responsible, if any.
func (f filter) check(s *simNode) (fitResult, *domainCounter) {
	if nodeResult := f.fit.results[s.index]; nodeResult != fits {
		return nodeResult, nil
	}
	for _, counter := range f.antiAffinity {
		if counter.hasPodInDomainOf(s) {
			return violatesAntiAffinity, counter
		}
	}
	for _, counter := range f.affinity {
		if !counter.satisfiesAffinity(f.pod, s) {
			return violatesAffinity, counter
		}
	}

	for i, c := range f.spreads {
		domain, found := c.domain(s)
		withinSkew := found && c.podsByDomain[domain] <= f.maxPodsBySpread[i]
		if !withinSkew && !s.isLabelUnknown(c.group.topologyKey) {
			return violatesSpread, c.domainCounter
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
