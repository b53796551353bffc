package drain

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	forecast "github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// nodePredictor predicts the labels, taints and zones of new Nodes. If a change removes a label from a
// pool, for example, an evicted pod that selects the label may fit on no new Node, and its
// PodDisruptionBudget then blocks the next eviction.
//
// Manifests do not fully describe a Node, so the predictor compares the existing Nodes with the manifests
// that they were made from.
type nodePredictor struct {
	nodes map[*pool][]*node
	// declaredLabels are the keys that come from manifests, so the Nodes of a new pool that does not
	// set one lack it.
	declaredLabels sets.Set[string]
	// startupTaints are in the manifests but not on the Nodes, so something removes them.
	startupTaints []corev1.Taint
	zones         sets.Set[string]
	// zonePrefix turns a failure domain into a zone, as "westeurope-" does on Azure. It is nil if no pool shows it.
	zonePrefix *string
}

func newNodePredictor(c *workloadcluster.Cluster, pools []*pool) *nodePredictor {
	np := &nodePredictor{nodes: map[*pool][]*node{}, declaredLabels: sets.New[string](), zones: sets.New[string]()}
	for _, n := range c.Nodes {
		np.zones.Insert(n.Labels[corev1.LabelTopologyZone])
	}
	np.zones.Delete("")

	for _, p := range pools {
		old := p.beforeChange()
		if old == nil {
			continue
		}
		if nodes, _ := p.findNodes(c); len(nodes) > 0 {
			np.nodes[p] = nodes
			np.learn(old.nodeTemplate(), nodes[0])
		}
	}
	return np
}

// learn compares an existing Node with what the manifests said about it.
func (np *nodePredictor) learn(t nodeTemplate, n *node) {
	for key := range t.labels {
		np.declaredLabels.Insert(key)
	}
	for _, taint := range t.taints {
		if !hasTaint(n.Taints, taint) {
			np.startupTaints = append(np.startupTaints, taint)
		}
	}
	for _, domain := range t.failureDomains {
		if prefix, found := strings.CutSuffix(n.Labels[corev1.LabelTopologyZone], domain); found {
			np.zonePrefix = &prefix
		}
	}
}

// nodeEdit says how the new Nodes of a pool differ from its existing ones. The edit is Partial if an
// input changes whose effect on Nodes is unknown, such as a ClusterClass patch.
func (np *nodePredictor) nodeEdit(p *pool) forecast.NodeEdit {
	after := p.nodeTemplate()
	// A pool without Nodes is compared with the labels that the manifests of the other pools declare.
	var before nodeTemplate
	formerKeys := sets.List(np.declaredLabels)
	if len(np.nodes[p]) > 0 {
		before = p.beforeChange().nodeTemplate()
		formerKeys = slices.Collect(maps.Keys(before.labels))
	}

	edit := labelEdit(after, formerKeys)
	edit.Partial = before.unmodeledInputs != after.unmodeledInputs
	edit.RemovedTaints = before.taints // those that stay are added again below
	if p.IsNodePool() {
		edit.Labels[wellknown.NodePoolAnnotation] = p.Name
	}

	for _, taint := range after.taints {
		if !hasTaint(np.startupTaints, taint) {
			edit.Taints = append(edit.Taints, taint)
		}
	}
	if !slices.Equal(before.failureDomains, after.failureDomains) {
		edit.Zones = np.zonesOf(after.failureDomains)
	}
	return edit
}

// labelEdit predicts the labels of new Nodes. formerKeys are the labels that existing Nodes have from
// their manifests, and that the new Nodes therefore cannot be assumed to keep.
func labelEdit(after nodeTemplate, formerKeys []string) forecast.NodeEdit {
	edit := forecast.NodeEdit{Labels: map[string]string{}}
	for _, key := range formerKeys {
		if after.maySetLabel(key) {
			edit.UnknownLabels = append(edit.UnknownLabels, key)
		} else {
			edit.AbsentLabels = append(edit.AbsentLabels, key)
		}
	}
	for key, value := range after.labels {
		if isLabelValue(value) {
			edit.Labels[key] = value
		} else {
			edit.UnknownLabels = append(edit.UnknownLabels, key)
		}
	}
	return edit
}

func (np *nodePredictor) zonesOf(domains []string) []string {
	zones := make([]string, max(1, len(domains))) // without a failure domain, the zone is unknown
	for i, domain := range domains {
		zones[i] = np.zoneOf(domain)
	}
	return zones
}

// zoneOf returns the zone of a failure domain, or "" if it is unknown.
func (np *nodePredictor) zoneOf(domain string) string {
	if !isLabelValue(domain) {
		return ""
	}
	if np.zonePrefix != nil {
		return *np.zonePrefix + domain
	}

	// The zones of a region differ only in their last character, so such a domain is a zone name.
	for zone := range np.zones {
		if len(zone) > 1 && zone[:len(zone)-1] == domain[:len(domain)-1] {
			return domain
		}
	}
	return ""
}
