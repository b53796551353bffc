package drain

import "math"

// spreadLayout is the part of a topology spread constraint that depends only on Nodes. Workloads share
// it, so that none has to visit every Node.
//
// A Node is eligible if the scheduler includes it when it computes the skew, and fitting if the pod can
// run there. These differ: by default, a zone with only tainted Nodes counts as a domain without pods,
// and so limits the pods in every other zone.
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

// layoutKey identifies which Nodes a topology spread constraint counts, and how it groups them.
type layoutKey struct {
	// fit stands for the pod's node affinity and tolerations.
	fit *nodeFit
	// honorsAffinity and honorsTaints are the constraint's nodeAffinityPolicy and nodeTaintsPolicy.
	honorsAffinity bool
	honorsTaints   bool
	topologyKey    string
	// topologyKeys are those of all the pod's constraints. Only a Node with every key counts.
	topologyKeys string
}

// layoutOf returns the layout for one of the pod's constraints.
func (f *forecast) layoutOf(key layoutKey, p *pod) *spreadLayout {
	layout, found := f.layoutCache[key]
	if !found {
		layout = f.computeLayout(key, p)
		f.layoutCache[key] = layout
	}
	return layout
}

func (f *forecast) computeLayout(key layoutKey, p *pod) *spreadLayout {
	layout := &spreadLayout{eligible: make([]bool, len(f.nodes.all)), minSchedulablePerDomain: math.MaxInt}
	var fitting []*simNode
	inDomain := map[string][]*simNode{}
	for i, node := range f.nodes.all {
		layout.eligible[i] = key.isEligible(node, p)
		domain, found := node.object.Labels[key.topologyKey]
		if !layout.eligible[i] || !found {
			continue
		}
		if node.origin == onDemandNode {
			continue // it exists only if an autoscaler adds it
		}

		fittingInDomain := inDomain[domain]
		if key.fit.results[i] == fits {
			fitting = append(fitting, node)
			fittingInDomain = append(fittingInDomain, node)
		}
		inDomain[domain] = fittingInDomain // a domain counts even if none of its Nodes fits
	}

	layout.domains = len(inDomain)
	layout.minSchedulable = countAlwaysSchedulable(fitting)
	for _, nodes := range inDomain {
		layout.minSchedulablePerDomain = min(layout.minSchedulablePerDomain, countAlwaysSchedulable(nodes))
	}
	return layout
}

func (key layoutKey) isEligible(node *simNode, p *pod) bool {
	if key.honorsAffinity && key.fit.results[node.index] == selectorMismatch {
		return false
	}

	// A future Node whose labels are partly unknown is only assumed to match the pod's node affinity.
	// If the pod does not tolerate its taints, it is probably meant for other workloads.
	taintsCount := key.honorsTaints || node.mayHaveOtherLabels
	if taints, _ := node.checkTaints(p.Tolerations); taintsCount && taints != fits {
		return false
	}
	return node.hasSpreadKeys(p)
}

func (node *simNode) hasSpreadKeys(p *pod) bool {
	for i := range p.Spread {
		key := p.Spread[i].TopologyKey
		if _, found := node.object.Labels[key]; !found && !node.isLabelUnknown(key) {
			return false
		}
	}
	return true
}
