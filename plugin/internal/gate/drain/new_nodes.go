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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// withNewNodes describes the replacements in the plan of each pool, and adds the Nodes of pools that grow.
func withNewNodes(c *workloadcluster.Cluster, planned []*pool, plans []forecast.Plan) forecast.Change {
	if len(planned) == 0 {
		return forecast.Change{}
	}

	// Another management cluster can have a cluster of the same name.
	pools := lists.Filter(planned[0].clusterPools, func(p *pool) bool { return p.Folder == planned[0].Folder })
	known := newPrecedent(c, pools)
	replaced := sets.New[*pool]()
	for i, p := range planned {
		if plans[i].Fate == forecast.Replaced {
			plans[i].Edit = known.edit(p)
			replaced.Insert(p)
		}
	}

	additions := known.additions(pools, replaced)
	if others := known.nodesOfOtherPools(c); len(others) > 0 {
		// Nothing shows that their size is fixed.
		additions = append(additions, forecast.Addition{Like: others, Autoscaled: true})
	}
	return forecast.Change{Plans: plans, Additions: additions}
}

// past is the pool before the change, or nil if it is new.
func (p *pool) past() *pool {
	old := *p
	old.sides.onlyBefore = true
	old.definition = p.sides.before(verdict.DefinitionOf(p.Rollout))
	if old.definition == nil {
		return nil
	}
	if p.Rollout.Pool != "" && !p.TopologyEntry(old.definition).Present() {
		return nil
	}
	return &old
}

// precedent is what a cluster's present Nodes show about the effect of their manifests.
type precedent struct {
	nodes map[*pool][]*node
	// declaredLabels come from manifests, so a new pool that does not set one lacks it.
	declaredLabels sets.Set[string]
	// liftedTaints are in the manifests and not on the Nodes, so something removes them.
	liftedTaints []corev1.Taint
	zones        sets.Set[string]
	// zonePrefix turns a failure domain into a zone, as "westeurope-" does on Azure. It is nil if no pool shows it.
	zonePrefix *string
}

func newPrecedent(c *workloadcluster.Cluster, pools []*pool) *precedent {
	known := &precedent{nodes: map[*pool][]*node{}, declaredLabels: sets.New[string](), zones: sets.New[string]()}
	for _, n := range c.Nodes {
		known.zones.Insert(n.Labels[corev1.LabelTopologyZone])
	}
	known.zones.Delete("")

	for _, p := range pools {
		old := p.past()
		if old == nil {
			continue
		}
		if nodes, _ := p.nodes(c); len(nodes) > 0 {
			known.nodes[p] = nodes
			known.learn(old.nodeTemplate(), nodes[0])
		}
	}
	return known
}

func (known *precedent) learn(t nodeTemplate, n *node) {
	for key := range t.labels {
		known.declaredLabels.Insert(key)
	}
	for _, taint := range t.taints {
		if !hasTaint(n.Taints, taint) {
			known.liftedTaints = append(known.liftedTaints, taint)
		}
	}
	for _, domain := range t.failureDomains {
		if prefix, found := strings.CutSuffix(n.Labels[corev1.LabelTopologyZone], domain); found {
			known.zonePrefix = &prefix
		}
	}
}

// zoneOf is empty if the zone of a failure domain is unknown.
func (known *precedent) zoneOf(domain string) string {
	if !isValue(domain) {
		return ""
	}
	if known.zonePrefix != nil {
		return *known.zonePrefix + domain
	}

	// The zones of a region differ in their last character.
	for zone := range known.zones {
		if len(zone) > 1 && zone[:len(zone)-1] == domain[:len(domain)-1] {
			return domain
		}
	}
	return ""
}

// edit compares the Nodes that a pool will make with those that it has.
func (known *precedent) edit(p *pool) forecast.NodeEdit {
	after := p.nodeTemplate()
	var before nodeTemplate
	expected := sets.List(known.declaredLabels)
	if len(known.nodes[p]) > 0 {
		before = p.past().nodeTemplate()
		expected = slices.Collect(maps.Keys(before.labels))
	}

	edit := forecast.NodeEdit{Labels: map[string]string{}, Partial: before.hidden != after.hidden, RemovedTaints: before.taints}
	for _, key := range expected {
		if after.maySet(key) {
			edit.UnknownLabels = append(edit.UnknownLabels, key)
		} else {
			edit.AbsentLabels = append(edit.AbsentLabels, key)
		}
	}
	for key, value := range after.labels {
		if isValue(value) {
			edit.Labels[key] = value
		} else {
			edit.UnknownLabels = append(edit.UnknownLabels, key)
		}
	}
	if p.IsNodePool() {
		edit.Labels[nodePoolLabel] = p.Name
	}

	for _, taint := range after.taints {
		if !hasTaint(known.liftedTaints, taint) {
			edit.Taints = append(edit.Taints, taint)
		}
	}
	if !slices.Equal(before.failureDomains, after.failureDomains) {
		edit.Zones = known.zonesOf(after.failureDomains)
	}
	return edit
}

func (known *precedent) zonesOf(domains []string) []string {
	zones := make([]string, max(1, len(domains))) // without a failure domain, the zone is unknown
	for i, domain := range domains {
		zones[i] = known.zoneOf(domain)
	}
	return zones
}

// additions are the Nodes of the pools that are created or grow. The plan of a replaced pool has its own growth.
func (known *precedent) additions(pools []*pool, replaced sets.Set[*pool]) []forecast.Addition {
	var additions []forecast.Addition
	for _, p := range pools {
		switch {
		case p.Hosted, p.How == rollout.Deleted, p.Rolls == rollout.Refused:
			continue
		case p.isControlPlane() && len(known.nodes[p]) == 0:
			continue
		}

		addition := forecast.Addition{Like: known.nodes[p], Autoscaled: p.mostMachines() > len(known.nodes[p])}
		if !replaced.Has(p) {
			addition.Count = p.addedMachines(len(addition.Like))
		}
		if addition.Count > 0 || addition.Autoscaled {
			addition.Edit = known.edit(p)
			additions = append(additions, addition)
		}
	}
	return additions
}

// nodesOfOtherPools are the workers whose pool is not in the input.
func (known *precedent) nodesOfOtherPools(c *workloadcluster.Cluster) []*node {
	described := sets.New[*node]()
	for _, nodes := range known.nodes {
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

// mostMachines has no limit if the size is hidden, or up to a controller that does not show its own.
func (p *pool) mostMachines() int {
	size := p.size()
	if most := max(p.Most, size.Most()); most > 0 || size.HasLimits() {
		return most
	}
	if hidden := size.Replicas.Exists() && poolspec.Number(size.Replicas) == nil; hidden || size.Autoscaled() {
		return math.MaxInt32
	}
	return 0
}

func (p *pool) fewestMachines() *int {
	size := p.size()
	return cmp.Or(poolspec.Number(size.Replicas), poolspec.Number(size.Min))
}

func (p *pool) addedMachines(nodes int) int {
	if old := p.past(); old != nil {
		return ptr.Deref(p.fewestMachines(), 0) - max(nodes, ptr.Deref(old.fewestMachines(), 0))
	}

	// A new pool that is autoscaled is there to grow.
	return max(ptr.Deref(p.fewestMachines(), 1), p.mostMachines())
}
