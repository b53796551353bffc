package drain

import "math"

// layoutKey identifies which Nodes a topology spread constraint counts, and how it groups them.
type layoutKey struct {
	// fit stands for the pod's node affinity and tolerations.
	fit            *nodeFit
	honorsAffinity bool
	honorsTaints   bool
	topologyKey    string
	// topologyKeys are those of all the pod's constraints. Only a Node with every key counts.
	topologyKeys string
}

// spreadLayout is the part of a topology spread constraint that depends only on Nodes. Workloads share
// it, so that none has to visit every Node.
type spreadLayout struct {
	// eligible marks, by index, the Nodes that the constraint counts.
	eligible []bool
	// domains counts the topology domains with an eligible Node.
	domains int
	// minSchedulable is how many fitting Nodes are schedulable at every moment of the change.
	// minSchedulablePerDomain is the lowest such number of any domain.
	minSchedulable          int
	minSchedulablePerDomain int
}

// layoutOf computes the layout for a key, and caches it.
func (f *forecast) layoutOf(key layoutKey, p *pod) *spreadLayout {
	if l, found := f.layoutCache[key]; found {
		return l
	}

	l := &spreadLayout{eligible: make([]bool, len(f.nodes.all)), minSchedulablePerDomain: math.MaxInt}
	var fitting []*simNode
	inDomain := map[string][]*simNode{}
	for i, s := range f.nodes.all {
		l.eligible[i] = key.isEligible(s, p)
		domain, found := s.object.Labels[key.topologyKey]
		if !l.eligible[i] || !found || s.origin == onDemandNode {
			continue
		}

		fittingInDomain := inDomain[domain]
		if key.fit.results[i] == fits {
			fitting = append(fitting, s)
			fittingInDomain = append(fittingInDomain, s)
		}
		inDomain[domain] = fittingInDomain // a domain counts even if none of its Nodes fits
	}

	l.domains = len(inDomain)
	l.minSchedulable = countAlwaysSchedulable(fitting)
	for _, nodes := range inDomain {
		l.minSchedulablePerDomain = min(l.minSchedulablePerDomain, countAlwaysSchedulable(nodes))
	}
	f.layoutCache[key] = l
	return l
}

func (key layoutKey) isEligible(s *simNode, p *pod) bool {
	if key.honorsAffinity && key.fit.results[s.index] == selectorMismatch {
		return false
	}

	// A tainted Node with unknown labels may not be selected at all.
	taintsCount := key.honorsTaints || s.mayHaveOtherLabels
	if taints, _ := s.checkTaints(p.Tolerations); taintsCount && taints != fits {
		return false
	}
	return s.hasSpreadKeys(p)
}

func (s *simNode) hasSpreadKeys(p *pod) bool {
	for i := range p.Spread {
		key := p.Spread[i].TopologyKey
		if _, found := s.object.Labels[key]; !found && !s.isLabelUnknown(key) {
			return false
		}
	}
	return true
}
