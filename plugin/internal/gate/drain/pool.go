package drain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// pool is a pool whose Nodes a change may drain. The embedded verdict says whether the change Rolls it and How,
// or by how many machines it is ScaledDown. The objects say how its Nodes are drained.
type pool struct {
	verdict.Pool
	objects managementObjects
	// definition is the pool's object, or the Cluster whose topology has it. Unless the pool is
	// deleted, it is the version after the change, whose timeout and labels reach the old Machines.
	definition *model.Object
	// cluster is the Cluster or HostedCluster, and nil if the input lacks it.
	cluster *model.Object
	// clusterPools are all pools of that cluster, also those that lose no machine. Evicted pods may move there.
	clusterPools []*pool
}

// poolsLosingMachines returns the pools that the change rolls, deletes or scales down, or may.
func poolsLosingMachines(in Input) []*pool {
	var pools []*pool
	for _, v := range verdict.Join(slices.Clone(in.Rollouts), in.NodePools) {
		if p := newPool(v, in.Scopes); p != nil {
			pools = append(pools, p)
		}
	}

	for _, group := range groupByCluster(pools) {
		for _, p := range group {
			p.clusterPools = group
		}
	}
	return slices.DeleteFunc(pools, func(p *pool) bool { return !p.losesMachines() })
}

// findDefinition looks for a pool's manifest in the management clusters of the repository, each of which has
// its own folder. If several have one of that name, it prefers that in which the pool changes.
func findDefinition(v verdict.Pool, managementClusters []*pipeline.Scope) (definition *model.Object, in managementObjects) {
	ref := verdict.DefinitionOf(v.Rollout)
	for _, cluster := range managementClusters {
		if v.Folder != "" && v.Folder != cluster.Folder {
			continue
		}
		objects := managementObjects{Scope: cluster}
		found := objects.latest(ref)
		if found == nil {
			continue
		}
		if changedHere := cluster.IsAffected(ref) && cluster.Reports(found); definition == nil || changedHere {
			definition, in = found, objects
		}
	}
	return definition, in
}

// newPool returns nil if the input has no manifest of the pool.
func newPool(v verdict.Pool, managementClusters []*pipeline.Scope) *pool {
	definition, objects := findDefinition(v, managementClusters)
	if definition == nil {
		return nil
	}
	p := &pool{Pool: v, objects: objects, definition: definition}

	if old := objects.before(verdict.DefinitionOf(v.Rollout)); old != nil && p.How == rollout.Deleted {
		p.definition = old
	}
	if p.IsNodePool() { // The verdict of a NodePool lacks these two facts.
		p.Cluster = p.definition.Find("spec", "clusterName").Text()
		p.Most = poolspec.SizeOf(p.definition).AutoscalerMaximum()
	}
	p.cluster = p.objects.latest(verdict.ClusterOf(p.Rollout))
	return p
}

func (p *pool) losesMachines() bool {
	mayRoll := p.Replaces() || p.Rolls == rollout.Unknown
	switch {
	case !mayRoll && p.ScaledDown == 0:
		return false
	case p.Hosted:
		return false // a hosted control plane has no Nodes
	case p.objects.before(verdict.DefinitionOf(p.Rollout)) == nil:
		return false // the pool is new
	case p.How == rollout.Deleted && p.objects.mayDelete(verdict.ClusterOf(p.Rollout)):
		return false // Cluster API drains no Node of a Cluster that is being deleted
	}
	// Unlike mayRoll, this leaves out a rollout that was under way before the change.
	return p.mayLoseAllMachines() || p.ScaledDown > 0
}

// mayLoseAllMachines reports whether this change rolls or deletes the pool, or may. Those are the changes
// for which the gate asks for an approval.
func (p *pool) mayLoseAllMachines() bool { return gate.NeedsApproval(*p.Rollout) }

func (p *pool) title() string { return verdict.Title(p.Rollout) }

// topologyName returns the name of a worker pool in its Cluster's spec.topology, or "" for any other pool.
func (p *pool) topologyName() string { return p.Rollout.Pool }

// inTopology reports whether the pool is written in a Cluster's spec.topology. Its verdict then has no API group.
func (p *pool) inTopology() bool { return p.Group == "" && !p.IsNodePool() }

func (p *pool) clusterID() workloadcluster.ID {
	id := workloadcluster.ID{Namespace: p.Namespace, Name: p.Cluster, Hosted: p.IsNodePool()}
	if old := p.objects.before(verdict.ClusterOf(p.Rollout)); old != nil && id.Hosted {
		id.InfraID = old.Find("spec", "infraID").Text()
	}
	return id
}

func groupByCluster(pools []*pool) [][]*pool {
	return lists.GroupBy(pools, func(p *pool) model.Reference { return verdict.ClusterOf(p.Rollout) })
}

// spansManagementClusters reports whether pools with one cluster name belong to several management clusters.
// That shows in different folders, or in a pool that occurs twice.
func spansManagementClusters(pools []*pool) bool {
	seen := map[string]bool{}
	for _, p := range pools {
		name := p.Kind + "/" + p.Label()
		if seen[name] || p.Folder != pools[0].Folder {
			return true
		}
		seen[name] = true
	}
	return false
}
