package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// podGroup is some pods, which the scheduler counts by a label of their Nodes.
type podGroup struct {
	topologyKey string
	pods        []*pod
	has         map[*pod]bool
}

func newPodGroup(topologyKey string) *podGroup {
	return &podGroup{topologyKey: topologyKey, has: map[*pod]bool{}}
}

func (g *podGroup) add(p *pod) {
	if isLive(p) && !g.has[p] {
		g.has[p] = true
		g.pods = append(g.pods, p)
	}
}

func isLive(p *pod) bool { return !p.Finished() && !p.Terminating() }

// podQuery is a term, with the namespace of the pod that has it.
type podQuery struct {
	Namespace string
	Term      corev1.PodAffinityTerm
}

// terms resolves the constraints between pods. Equal terms share their group.
type terms struct {
	cluster    *workloadcluster.Cluster
	index      *workloadcluster.PodIndex
	namespaces []string
	groups     map[string]*podGroup
	// rivals has the groups with which a pod cannot share a domain, by its own anti-affinity or by theirs.
	rivals map[*pod][]*podGroup
}

func newTerms(c *workloadcluster.Cluster, index *workloadcluster.PodIndex) *terms {
	t := &terms{cluster: c, index: index, groups: map[string]*podGroup{}, rivals: map[*pod][]*podGroup{}}
	for _, p := range c.Pods {
		t.namespaces = append(t.namespaces, p.Namespace)
	}
	t.namespaces = slices.Compact(t.namespaces)

	var avoided []*podGroup
	avoiders := map[*podGroup]*podGroup{}
	for _, p := range c.Pods {
		for _, term := range p.AntiAffinity {
			group := t.selectedBy(p, term)
			if avoiders[group] == nil {
				avoided = append(avoided, group)
				avoiders[group] = newPodGroup(term.TopologyKey)
			}
			avoiders[group].add(p)
			t.rivals[p] = append(t.rivals[p], group)
		}
	}

	for _, group := range avoided {
		if slices.Equal(group.pods, avoiders[group].pods) {
			continue // replicas that avoid each other
		}
		for _, p := range group.pods {
			t.rivals[p] = append(t.rivals[p], avoiders[group])
		}
	}
	return t
}

// selectedBy needs no matchLabelKeys, which the API server has merged into the selector.
func (t *terms) selectedBy(p *pod, term corev1.PodAffinityTerm) *podGroup {
	key := keyOf(podQuery{p.Namespace, term})
	if group, found := t.groups[key]; found {
		return group
	}

	group := newPodGroup(term.TopologyKey)
	parsed := parseSelector(term.LabelSelector)
	for _, namespace := range t.namespacesOf(p, term) {
		for _, other := range t.index.Select(namespace, parsed) {
			group.add(other)
		}
	}
	t.groups[key] = group
	return group
}

func parseSelector(written *metav1.LabelSelector) labels.Selector {
	parsed, err := metav1.LabelSelectorAsSelector(written)
	if err != nil {
		return labels.Nothing()
	}
	return parsed
}

func (t *terms) namespacesOf(p *pod, term corev1.PodAffinityTerm) []string {
	if term.NamespaceSelector == nil && len(term.Namespaces) == 0 {
		return []string{p.Namespace}
	}

	names := slices.Clone(term.Namespaces)
	parsed := parseSelector(term.NamespaceSelector)
	for _, name := range t.namespaces {
		if set, _ := t.cluster.NamespaceLabels(name); parsed.Matches(labels.Set(set)) {
			names = append(names, name)
		}
	}
	return names
}

// spreadOver returns the pods that a spread constraint counts.
func (t *terms) spreadOver(p *pod, constraint *corev1.TopologySpreadConstraint) *podGroup {
	written := constraint.LabelSelector.DeepCopy()
	for _, key := range constraint.MatchLabelKeys {
		if value, found := p.Labels[key]; found && written != nil {
			metav1.AddLabelToSelector(written, key, value)
		}
	}
	if written.Size() == 0 {
		written = nil // the scheduler counts no pod for an empty selector
	}
	return t.selectedBy(p, corev1.PodAffinityTerm{LabelSelector: written, TopologyKey: constraint.TopologyKey})
}

// mutualRivals returns the groups of the pod's anti-affinity that it belongs to itself.
func (t *terms) mutualRivals(p *pod) []*podGroup {
	var groups []*podGroup
	for _, group := range t.rivals[p][:len(p.AntiAffinity)] {
		if group.has[p] {
			groups = append(groups, group)
		}
	}
	return groups
}
