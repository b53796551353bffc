package explainrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
)

// query says which pools the user asks about. It is the parsed form of a Selection.
type query struct {
	// args are the command's arguments, from which names were parsed.
	args  []string
	names []poolname.Ref
	// namespace is "" for all.
	namespace string
	// hostedCluster and cluster are NAME or NAMESPACE/NAME, or "" for all. hostedCluster selects only NodePools.
	hostedCluster string
	cluster       string
	// matchesSelectors is nil if there are no label or field selectors.
	matchesSelectors func(*model.Object) bool
	// shard is nil for the whole fleet.
	shard *shardFilter

	// isCandidate limits the input to some pools, such as those of one file. Unlike the pools that the
	// user's filters reject, the others are not even counted. It is nil for all.
	isCandidate func(pool *model.Object) bool
	// isSingleReport is true for one report about one input, and false for watches, comparisons and
	// several contexts. If it is true, a name may also mean a Machine, a Secret or a cluster without pools.
	isSingleReport bool
	// findsStuckClusters is true if the report also names the clusters that are Stuck in deletion without a pool.
	findsStuckClusters bool
}

// newQuery parses the selection of a request. The namespace of a live cluster is decided when it is read.
func newQuery(req *Request) query {
	q := query{
		args:             req.Selection.Args,
		names:            poolname.Parse(req.Selection.Args),
		hostedCluster:    req.Selection.HostedCluster,
		cluster:          req.Selection.Cluster,
		matchesSelectors: req.Selection.Matches,
	}
	if !req.readsCluster() {
		q.namespace = req.Selection.Namespace
	}
	if req.Shard != nil {
		q.shard = newShardFilter(*req.Shard, nil)
	}
	return q
}

// passesFilters reports whether an object of the named cluster matches everything but the query's names.
func (q query) passesFilters(o *model.Object, cluster string) bool {
	if q.namespace != "" && q.namespace != o.Namespace {
		return false
	}
	if !q.matchesCluster(o.Namespace, cluster) || !q.shard.includesCluster(o.Namespace, cluster) {
		return false
	}
	return q.matchesSelectors == nil || q.matchesSelectors(o)
}

// matchesCluster applies --cluster and --hosted-cluster.
func (q query) matchesCluster(namespace, cluster string) bool {
	for _, wanted := range []string{q.hostedCluster, q.cluster} {
		if wanted != "" && wanted != cluster && wanted != namespace+"/"+cluster {
			return false
		}
	}
	return true
}

// isOpenEnded reports whether the query would also select the pools of a Cluster that is created later.
func (q query) isOpenEnded() bool {
	if q.cluster != "" || q.hostedCluster != "" {
		return false
	}
	return len(q.names) == 0 || q.namesWholeKind()
}

// namesWholeKind reports whether an argument is a kind without a name, such as "nodepools".
func (q query) namesWholeKind() bool {
	return slices.ContainsFunc(q.names, func(n poolname.Ref) bool { return n.Name == "" })
}
