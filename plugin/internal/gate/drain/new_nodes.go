package drain

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	forecast "github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// withNewNodes returns the change to forecast. Evicted pods need a Node to move to, so it describes the
// replacement Nodes in the plan of each pool, and adds the Nodes of pools that grow. plans[i] is the
// plan of planned[i].
func withNewNodes(c *workloadcluster.Cluster, planned []*pool, plans []forecast.Plan) forecast.Change {
	if len(planned) == 0 {
		return forecast.Change{}
	}

	// Another management cluster can have a cluster of the same name.
	pools := lists.Filter(planned[0].clusterPools, func(p *pool) bool { return p.Folder == planned[0].Folder })
	np := newNodePredictor(c, pools)
	replaced := sets.New[*pool]()
	for i, p := range planned {
		if plans[i].Outcome == forecast.Replaced {
			plans[i].Edit = np.nodeEdit(p)
			replaced.Insert(p)
		}
	}

	additions := np.additions(pools, replaced)
	if others := np.nodesOfOtherPools(c); len(others) > 0 {
		// Nothing shows that the size of those pools is fixed, so assume that they can grow.
		additions = append(additions, forecast.Addition{Like: others, Autoscaled: true})
	}
	return forecast.Change{Plans: plans, Additions: additions}
}

// beforeChange returns the pool as the base has it, or nil if it is new.
func (p *pool) beforeChange() *pool {
	old := *p
	old.objects.onlyBefore = true
	old.definition = p.objects.before(verdict.DefinitionOf(p.Rollout))
	if old.definition == nil {
		return nil
	}
	if p.Rollout.Pool != "" && !p.TopologyEntry(old.definition).Present() {
		return nil
	}
	return &old
}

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

// nodeEdit says how the new Nodes of a pool differ from its existing ones. The edit is Partial if an
// input changes whose effect on Nodes is unknown, such as a ClusterClass patch.
func (np *nodePredictor) nodeEdit(p *pool) forecast.NodeEdit {
	after := p.nodeTemplate()
	var before nodeTemplate
	formerKeys := sets.List(np.declaredLabels)
	if len(np.nodes[p]) > 0 {
		before = p.beforeChange().nodeTemplate()
		formerKeys = slices.Collect(maps.Keys(before.labels))
	}

	edit := labelEdit(after, formerKeys)
	edit.Partial = before.unmodeledInputs != after.unmodeledInputs
	edit.RemovedTaints = before.taints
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

// additions returns the Nodes of the pools that are created or grow, each modeled on (Like) the pool's
// existing Nodes. The growth of a replaced pool is in its plan.
func (np *nodePredictor) additions(pools []*pool, replaced sets.Set[*pool]) []forecast.Addition {
	var additions []forecast.Addition
	for _, p := range pools {
		switch {
		case p.Hosted, p.How == rollout.Deleted, p.Rolls == rollout.Refused:
			continue
		case p.isControlPlane() && len(np.nodes[p]) == 0:
			continue
		}

		addition := forecast.Addition{Like: np.nodes[p], Autoscaled: p.maxMachines() > len(np.nodes[p])}
		if !replaced.Has(p) {
			addition.Count = p.addedMachines(len(addition.Like))
		}
		if addition.Count > 0 || addition.Autoscaled {
			addition.Edit = np.nodeEdit(p)
			additions = append(additions, addition)
		}
	}
	return additions
}

func (np *nodePredictor) nodesOfOtherPools(c *workloadcluster.Cluster) []*node {
	described := sets.New[*node]()
	for _, nodes := range np.nodes {
		described.Insert(nodes...)
	}
	return lists.Filter(c.Nodes, func(n *node) bool { return inWorkerPool(n) && !described.Has(n) })
}

func (p *pool) size() poolspec.Size {
	if p.inTopology() {
		return poolspec.SizeIn(p.TopologyEntry(p.definition))
	}
	return poolspec.SizeOf(p.definition)
}

// maxMachines returns how far the pool can grow. That is unlimited if its size cannot be read, or an
// autoscaler without known limits controls it.
func (p *pool) maxMachines() int {
	size := p.size()
	if most := max(p.Most, size.AutoscalerMaximum()); most > 0 || size.HasLimits() {
		return most
	}
	if hidden := size.Replicas.Exists() && poolspec.Number(size.Replicas) == nil; hidden || size.Autoscaled() {
		return math.MaxInt32
	}
	return 0
}

func (p *pool) minMachines() *int {
	size := p.size()
	return cmp.Or(poolspec.Number(size.Replicas), poolspec.Number(size.Min))
}

func (p *pool) addedMachines(nodes int) int {
	if old := p.beforeChange(); old != nil {
		return ptr.Deref(p.minMachines(), 0) - max(nodes, ptr.Deref(old.minMachines(), 0))
	}

	// A new autoscaled pool is assumed to grow to its maximum.
	return max(ptr.Deref(p.minMachines(), 1), p.maxMachines())
}
