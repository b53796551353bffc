package drain

import (
	"math"
	"slices"
)

// tally counts the pods of a group in each topology domain, as kube-scheduler's InterPodAffinity
// and PodTopologySpread filters do. Those are in k8s.io/kubernetes, which is no library.
type tally struct {
	tallyKey
	pods map[string]int
	// total is the sum of pods. Others are unlocated: their domain is unknown.
	total     int
	unlocated int

	// nodes counts the sites that a spread looks at in each domain.
	nodes map[string]int
}

func (t *tally) domain(s *site) (name string, found bool) {
	name, found = s.object.Labels[t.group.topologyKey]
	return name, found
}

func (t *tally) looksAt(s *site, state siteState) bool {
	switch {
	case state == absent:
		return false
	case state == cordoned && t.honorsTaints:
		return false
	}
	return t.layout == nil || t.layout.eligible[s.index]
}

func (t *tally) countPod(s *site, state siteState, delta int) {
	if !t.looksAt(s, state) {
		return
	}
	if domain, found := t.domain(s); found {
		t.pods[domain] += delta
		t.total += delta
	} else if s.isUnknown(t.group.topologyKey) {
		t.unlocated += delta
	}
}

func (t *tally) countNode(s *site, state siteState, delta int) {
	if !t.looksAt(s, state) {
		return
	}
	if domain, found := t.domain(s); found {
		t.nodes[domain] += delta
		if t.nodes[domain] == 0 {
			delete(t.nodes, domain)
		}
	}
}

func (t *tally) occupies(s *site) bool {
	domain, found := t.domain(s)
	return found && t.pods[domain] > 0
}

func (t *tally) attracts(p *pod, s *site) bool {
	if _, found := t.domain(s); !found {
		return s.isUnknown(t.group.topologyKey)
	}
	if t.total == 0 && t.group.has[p] {
		return true // the first of some pods that want each other
	}
	return t.unlocated > 0 || t.occupies(s)
}

// ceiling is the most pods that a domain may have, and still take this one.
func (c spread) ceiling(p *pod) int {
	ceiling := c.maxSkew
	if c.group.has[p] {
		ceiling--
	}
	if len(c.nodes) < c.minDomains || len(c.nodes) > c.total {
		return ceiling
	}

	fewest := math.MaxInt32
	for domain := range c.nodes {
		fewest = min(fewest, c.pods[domain])
	}
	return ceiling + fewest
}

// filter grades sites for a replica without a Node, until another one moves.
type filter struct {
	*replica
	ceilings []int
}

func (r *replica) filter() filter {
	f := filter{replica: r}
	for _, c := range r.spreads {
		f.ceilings = append(f.ceilings, c.ceiling(r.pod))
	}
	return f
}

// grade also returns the tally that excludes the site, if one does.
func (f filter) grade(s *site) (grade, *tally) {
	if alone := f.fit.grades[s.index]; alone != fits {
		return alone, nil
	}
	for _, t := range f.rivals {
		if t.occupies(s) {
			return repelled, t
		}
	}
	for _, t := range f.partners {
		if !t.attracts(f.pod, s) {
			return lacksPartner, t
		}
	}

	for i, c := range f.spreads {
		domain, found := c.domain(s)
		if within := found && c.pods[domain] <= f.ceilings[i]; !within && !s.isUnknown(c.group.topologyKey) {
			return skewed, c.tally
		}
	}
	return fits, nil
}

// schedulesLike reports whether every filter gives two replicas the same answer.
func (r *replica) schedulesLike(other *replica) bool {
	if r.fit != other.fit || !slices.Equal(r.countedBy, other.countedBy) {
		return false
	}
	sameAffinity := slices.Equal(r.rivals, other.rivals) && slices.Equal(r.partners, other.partners)
	return sameAffinity && slices.Equal(r.spreads, other.spreads)
}
