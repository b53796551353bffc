package drain

import (
	"cmp"
	"math"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	forecast "github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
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

	// Pods may move to any pool of the cluster. A cluster of the same name in another folder of the
	// repository belongs to another management cluster, so its pools are left out.
	first := planned[0]
	pools := lists.Filter(first.clusterPools, func(p *pool) bool { return p.Folder == first.Folder })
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
	old.objects.ignoresChange = true
	old.definition = p.objects.before(verdict.DefinitionOf(p.Rollout))
	if old.definition == nil {
		return nil
	}
	if p.topologyName() != "" && !p.TopologyEntry(old.definition).Present() {
		return nil
	}
	return &old
}

// additions returns the Nodes of the pools that are created or grow, each modeled on (Like) the pool's
// existing Nodes. The growth of a replaced pool is in its plan.
func (np *nodePredictor) additions(pools []*pool, replaced sets.Set[*pool]) []forecast.Addition {
	var additions []forecast.Addition
	for _, p := range pools {
		existing := np.nodes[p]
		isControlPlaneWithoutNodes := p.Hosted || p.IsControlPlane() && len(existing) == 0
		isDeletedOrRefused := p.How == rollout.Deleted || p.Rolls == rollout.Refused
		if isControlPlaneWithoutNodes || isDeletedOrRefused {
			continue
		}

		addition := forecast.Addition{Like: existing, Autoscaled: p.autoscalingLimit() > len(existing)}
		if !replaced.Has(p) {
			addition.Count = p.addedMachines(len(existing))
		}
		if addition.Count > 0 || addition.Autoscaled {
			addition.Edit = np.nodeEdit(p)
			additions = append(additions, addition)
		}
	}
	return additions
}

// nodesOfOtherPools returns the worker Nodes that belong to none of the pools in the input.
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

// autoscalingLimit returns how many machines an autoscaler may give the pool, or 0 if its size is fixed.
func (p *pool) autoscalingLimit() int {
	const unlimited = math.MaxInt32
	size := p.size()
	maximumInVerdict, maximumInManifest := p.Most, size.AutoscalerMaximum() // 0 if unknown
	knownMaximum := max(maximumInVerdict, maximumInManifest)
	replicasUnreadable := size.Replicas.Exists() && poolspec.Number(size.Replicas) == nil
	switch {
	case knownMaximum > 0, size.HasLimits(): // it has a min-size or max-size annotation
		return knownMaximum
	case replicasUnreadable, size.Autoscaled(): // something else sets the replicas, with no known limit
		return unlimited
	}
	return 0
}

func (p *pool) minMachines() *int {
	size := p.size()
	return cmp.Or(poolspec.Number(size.Replicas), poolspec.Number(size.Min))
}

// addedMachines returns by how many machines the change grows a pool that has this many Nodes. It may be negative.
func (p *pool) addedMachines(nodes int) int {
	if old := p.beforeChange(); old != nil {
		return ptr.Deref(p.minMachines(), 0) - max(nodes, ptr.Deref(old.minMachines(), 0))
	}

	// A new autoscaled pool is assumed to grow to its maximum.
	return max(ptr.Deref(p.minMachines(), 1), p.autoscalingLimit())
}
