package drain

// domainCounter counts the pods of a group in each topology domain, as kube-scheduler's
// InterPodAffinity and PodTopologySpread filters do. Those are in k8s.io/kubernetes, which cannot be imported.
type domainCounter struct {
	key counterKey
	// podsByDomain is keyed by the value of the topology label, such as the name of a zone.
	podsByDomain       map[string]int
	podsInKnownDomains int
	// podsInUnknownDomain run on future Nodes whose manifests do not show that label. To avoid false
	// findings, an unknown domain violates no constraint.
	podsInUnknownDomain int

	// nodesByDomain counts the eligible Nodes, for a spread constraint.
	nodesByDomain map[string]int
}

func newDomainCounter(key counterKey) domainCounter {
	return domainCounter{key: key, podsByDomain: map[string]int{}, nodesByDomain: map[string]int{}}
}

func (counter *domainCounter) topologyKey() string { return counter.key.group.topologyKey }

// selects reports whether the constraint's label selector matches the pod.
func (counter *domainCounter) selects(p *pod) bool { return counter.key.group.members[p] }

func (counter *domainCounter) domain(node *simNode) (name string, found bool) {
	name, found = node.object.Labels[counter.topologyKey()]
	return name, found
}

// isEligible reports whether the Node and its pods are counted. A spread constraint leaves Nodes out by
// its nodeTaintsPolicy and nodeAffinityPolicy.
func (counter *domainCounter) isEligible(node *simNode, state nodeState) bool {
	switch {
	case state == nodeAbsent:
		return false
	case state == nodeCordoned && counter.key.honorsTaints:
		return false
	}
	return !counter.key.isForSpread() || counter.key.layout.eligible[node.index]
}

func (counter *domainCounter) countPod(node *simNode, state nodeState, delta int) {
	if !counter.isEligible(node, state) {
		return
	}
	if domain, found := counter.domain(node); found {
		counter.podsByDomain[domain] += delta
		counter.podsInKnownDomains += delta
	} else if node.isLabelUnknown(counter.topologyKey()) {
		counter.podsInUnknownDomain += delta
	}
}

func (counter *domainCounter) countNode(node *simNode, state nodeState, delta int) {
	if !counter.isEligible(node, state) {
		return
	}
	if domain, found := counter.domain(node); found {
		counter.nodesByDomain[domain] += delta
		if counter.nodesByDomain[domain] == 0 {
			delete(counter.nodesByDomain, domain)
		}
	}
}

func (counter *domainCounter) hasPodInDomainOf(node *simNode) bool {
	domain, found := counter.domain(node)
	return found && counter.podsByDomain[domain] > 0
}

func (counter *domainCounter) satisfiesAffinity(p *pod, node *simNode) bool {
	if _, found := counter.domain(node); !found {
		return node.isLabelUnknown(counter.topologyKey())
	}
	if counter.podsInKnownDomains == 0 && counter.selects(p) {
		return true // the first pod of a group with affinity to itself may run anywhere
	}
	return counter.podsInUnknownDomain > 0 || counter.hasPodInDomainOf(node)
}
