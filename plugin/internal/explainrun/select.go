package explainrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// selectPools finds the pools of a snapshot that a query asks about. It does no I/O.
func selectPools(req *Request, q query, s *model.Snapshot) selection {
	if req.namesContext() { // Commands in the pools' advice must reach the same cluster.
		model.MarkContextAsNamed(s.All())
	}

	fleet := nodepool.NewFleet(s, req.Parameters)
	all := findPools(req, s, fleet)
	if q.isCandidate != nil {
		all = all.filter(q.isCandidate)
	}

	sc := scope{snapshot: s, query: q, totalPools: all.count()}

	// md/NAME can mean the NodePool that owns the MachineDeployment, and A/B can mean NAMESPACE/POOL or
	// CLUSTER/POOL. The input decides.
	namedByDeployment := ownersOfNamedDeployments(s, q.namespace, q.names)
	if len(q.names) > 0 {
		sc.inputPools = describePools(all)
		sc.resolvedNames = resolveNames(q, sc.inputPools, namedByDeployment)
	}
	isSelected, unmatched := matchPools(q, sc.resolvedNames, all, namedByDeployment)

	// A name that matches no pool may be that of a Machine, a Node, a Secret or a cluster without pools.
	var emptyClusters []*model.Object
	if q.isSingleReport {
		finder := partFinder{snapshot: s, pools: all, query: q, namespace: req.Selection.Namespace}
		sc.machinesAndSecrets, unmatched = findNamedParts(finder, q.args, unmatched)
		for _, part := range sc.machinesAndSecrets.found {
			isSelected[part.pool] = true
		}
		emptyClusters, unmatched = findEmptyClusters(sc, unmatched)
	}

	// Flags such as --assume name pools too, and those must exist as well.
	unknownInFlags := req.Parameters.Strangers(all.nodePools)
	for _, name := range unknownInFlags {
		unmatched = append(unmatched, poolname.Ref{Text: name, Name: name})
	}
	sc.unmatchedNames = unmatched

	sc.excluded = map[*model.Object]bool{}
	for _, o := range all.objects() {
		if !isSelected[o] {
			sc.excluded[o] = true
		}
	}

	selected := all.filter(func(o *model.Object) bool { return isSelected[o] })
	return selection{scope: sc, poolSet: selected, fleet: fleet, emptyClusters: emptyClusters, deletedClusters: findDeletedClusters(sc, all)}
}

// findPools returns all pools of a snapshot, including those that a Cluster's topology has yet to create.
func findPools(req *Request, s *model.Snapshot, fleet *nodepool.Fleet) poolSet {
	// Objects that only serve a diagnosis are no pools, and nor is the MachineDeployment of a NodePool.
	isNotClusterAPIPool := func(o *model.Object) bool { return health.IsEvidenceOnly(o.GroupKind()) || fleet.Claims(o) }
	return poolSet{
		nodePools: s.List(model.NodePoolKind, ""),
		clusterAPIPools: pools.Find(pools.Input{
			Snapshot:    withTopologyPools(s),
			Now:         req.Parameters.Now,
			Clock:       req.Parameters.Clock,
			Controllers: req.Controllers,
			Claimed:     isNotClusterAPIPool,
		}),
	}
}

// selection is the result of the selecting stage: the pools to explain.
type selection struct {
	scope scope
	poolSet
	// fleet indexes the snapshot, to find the objects of each NodePool.
	fleet *nodepool.Fleet
	// emptyClusters are the named Clusters and HostedClusters that have no pool.
	emptyClusters []*model.Object
	// deletedClusters are being deleted and have no pool left, so no row of the table stands for them.
	deletedClusters []*model.Object
}

// scope describes what a report covers: the objects that were read, the query, and how they matched.
// It holds no explained pool, so it is cheap to keep.
type scope struct {
	snapshot *model.Snapshot
	query    query

	// totalPools counts the pools of the input, selected or not.
	totalPools int
	// excluded are the pools of the input that the report leaves out.
	excluded map[*model.Object]bool

	// inputPools describes all pools of the input. It is set only if the query has names.
	inputPools []poolname.Pool
	// resolvedNames are the query's names, with the ambiguous ones resolved against the input.
	resolvedNames  []poolname.Ref
	unmatchedNames []poolname.Ref
	// machinesAndSecrets are those that the user named instead of a pool, as in machine/NAME.
	machinesAndSecrets namedParts
}

// covers reports whether an object is neither a pool that is left out, nor in another shard.
func (sc scope) covers(o *model.Object) bool {
	return !sc.excluded[o] && sc.query.shard.includes(o)
}

// poolSet has NodePools and Cluster API pools that are not explained yet.
type poolSet struct {
	nodePools       []*model.Object
	clusterAPIPools []*pools.Pool
}

func (set poolSet) count() int { return len(set.nodePools) + len(set.clusterAPIPools) }

func (set poolSet) objects() []*model.Object {
	clusterAPIObjects := lists.Map(set.clusterAPIPools, func(p *pools.Pool) *model.Object { return p.Object })
	return slices.Concat(set.nodePools, clusterAPIObjects)
}

// filter returns the pools for whose object keep is true, in the same order.
func (set poolSet) filter(keep func(*model.Object) bool) poolSet {
	return poolSet{
		nodePools:       lists.Filter(set.nodePools, keep),
		clusterAPIPools: lists.Filter(set.clusterAPIPools, func(p *pools.Pool) bool { return keep(p.Object) }),
	}
}
