package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// podGroup is the pods that an affinity term or a spread constraint selects. The scheduler counts them
// by the topologyKey label of their Nodes.
type podGroup struct {
	topologyKey string
	pods        []*pod
	members     map[*pod]bool
}

func newPodGroup(topologyKey string) *podGroup {
	return &podGroup{topologyKey: topologyKey, members: map[*pod]bool{}}
}

func (g *podGroup) add(p *pod) {
	if isLive(p) && !g.members[p] {
		g.members[p] = true
		g.pods = append(g.pods, p)
	}
}

func isLive(p *pod) bool { return !p.Finished() && !p.Terminating() }

// podQuery is the cache key of a podGroup: a term, and the namespace of the pod that has it.
type podQuery struct {
	Namespace string
	Term      corev1.PodAffinityTerm
}

// termResolver resolves affinity terms and spread constraints to pods. Equal terms share their group.
type termResolver struct {
	cluster    *workloadcluster.Cluster
	index      *workloadcluster.PodIndex
	namespaces []string
	groups     map[string]*podGroup
	// antiAffinity has the groups with which a pod cannot share a domain: first those of its own terms,
	// then the pods whose terms select it.
	antiAffinity map[*pod][]*podGroup
}

func newTermResolver(c *workloadcluster.Cluster, index *workloadcluster.PodIndex) *termResolver {
	t := &termResolver{cluster: c, index: index, groups: map[string]*podGroup{}}
	for _, p := range c.Pods {
		t.namespaces = append(t.namespaces, p.Namespace)
	}
	t.namespaces = slices.Compact(t.namespaces) // the pods are sorted by namespace
	t.antiAffinity = t.resolveAntiAffinity()
	return t
}

// resolveAntiAffinity applies each term in both directions, as the scheduler does. If a term of pod A
// selects pod B, then B must stay away from A too, even if B has no term of its own.
func (t *termResolver) resolveAntiAffinity() map[*pod][]*podGroup {
	byPod := map[*pod][]*podGroup{}
	var avoided []*podGroup
	avoiders := map[*podGroup]*podGroup{} // for each avoided group, the pods whose term selects it
	for _, p := range t.cluster.Pods {
		for _, term := range p.AntiAffinity {
			group := t.selectedBy(p, term)
			if avoiders[group] == nil {
				avoided = append(avoided, group)
				avoiders[group] = newPodGroup(term.TopologyKey)
			}
			avoiders[group].add(p)
			byPod[p] = append(byPod[p], group)
		}
	}

	for _, group := range avoided {
		if slices.Equal(group.pods, avoiders[group].pods) {
			continue // replicas that avoid each other already have the term in both directions
		}
		for _, p := range group.pods {
			byPod[p] = append(byPod[p], avoiders[group])
		}
	}
	return byPod
}

// selectedBy returns the pods that a term of p selects. The API server has already merged
// matchLabelKeys into the selector.
func (t *termResolver) selectedBy(p *pod, term corev1.PodAffinityTerm) *podGroup {
	key := model.PlainJSON(podQuery{p.Namespace, term})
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

func parseSelector(selector *metav1.LabelSelector) labels.Selector {
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	if err != nil {
		return labels.Nothing()
	}
	return parsed
}

func (t *termResolver) namespacesOf(p *pod, term corev1.PodAffinityTerm) []string {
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

func (t *termResolver) countedBySpread(p *pod, constraint *corev1.TopologySpreadConstraint) *podGroup {
	selector := constraint.LabelSelector.DeepCopy()
	for _, key := range constraint.MatchLabelKeys {
		if value, found := p.Labels[key]; found && selector != nil {
			metav1.AddLabelToSelector(selector, key, value)
		}
	}
	if selector.Size() == 0 {
		selector = nil // the scheduler counts no pod for an empty selector
	}
	return t.selectedBy(p, corev1.PodAffinityTerm{LabelSelector: selector, TopologyKey: constraint.TopologyKey})
}

// selfAntiAffinityGroups returns the groups that the pod avoids and also belongs to, such as its own replicas.
func (t *termResolver) selfAntiAffinityGroups(p *pod) []*podGroup {
	var groups []*podGroup
	ofOwnTerms := t.antiAffinity[p][:len(p.AntiAffinity)]
	for _, group := range ofOwnTerms {
		if group.members[p] {
			groups = append(groups, group)
		}
	}
	return groups
}
