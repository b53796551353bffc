package drain

import "math"

// layoutKey says which sites a spread looks at, and how it divides them.
type layoutKey struct {
	// fit stands for the pod's node affinity and tolerations.
	fit            *fit
	honorsAffinity bool
	honorsTaints   bool
	topologyKey    string
	// topologyKeys are those of all the pod's constraints. A Node needs each to count.
	topologyKeys string
}

// layout is the part of a spread that depends on no pod. Workloads share it, so that none of them
// has to visit every Node.
type layout struct {
	// eligible marks the sites that the spread looks at.
	eligible []bool
	// domains counts those with a site that may ever be open.
	domains int
	// floor is how many usable sites with every topology key are open at every moment of the change.
	// domainFloor is the lowest such number of any domain.
	floor       int
	domainFloor int
}

func (f *forecast) layoutOf(key layoutKey, p *pod) *layout {
	if l, found := f.layouts[key]; found {
		return l
	}

	l := &layout{eligible: make([]bool, len(f.sites.all)), domainFloor: math.MaxInt}
	var usable []*site
	inDomain := map[string][]*site{}
	for i, s := range f.sites.all {
		l.eligible[i] = key.looksAt(s, p)
		domain, found := s.object.Labels[key.topologyKey]
		if !l.eligible[i] || !found || s.origin == onDemand {
			continue
		}

		sites := inDomain[domain]
		if key.fit.grades[i] == fits {
			usable = append(usable, s)
			sites = append(sites, s)
		}
		inDomain[domain] = sites
	}

	l.domains = len(inDomain)
	l.floor = alwaysOpen(usable)
	for _, sites := range inDomain {
		l.domainFloor = min(l.domainFloor, alwaysOpen(sites))
	}
	f.layouts[key] = l
	return l
}

func (key layoutKey) looksAt(s *site, p *pod) bool {
	if key.honorsAffinity && key.fit.grades[s.index] == notSelected {
		return false
	}

	// A tainted Node with unknown labels may not be selected at all.
	taintsCount := key.honorsTaints || s.partial
	if taints, _ := s.gradeTaints(p.Tolerations); taintsCount && taints != fits {
		return false
	}
	return s.hasSpreadKeys(p)
}

func (s *site) hasSpreadKeys(p *pod) bool {
	for i := range p.Spread {
		key := p.Spread[i].TopologyKey
		if _, found := s.object.Labels[key]; !found && !s.isUnknown(key) {
			return false
		}
	}
	return true
}
