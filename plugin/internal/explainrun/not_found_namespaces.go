package explainrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

const maxNamespacesInHint = 5

// namespaceSearch has the pools of all namespaces of a cluster, for hints about pools that were not
// found. It is zero if no search was needed, or if the search failed.
type namespaceSearch struct {
	succeeded bool
	pools     []poolname.Pool
}

// provesNoPools reports whether the whole cluster is known to have no pool.
func (s namespaceSearch) provesNoPools() bool { return s.succeeded && len(s.pools) == 0 }

// searchAllNamespaces lists the pools of all namespaces, if the requested ones were not found in a
// cluster. It only improves hints, so a failed read is ignored.
func searchAllNamespaces(ctx context.Context, req *Request, sc scope) namespaceSearch {
	foundNothing := sc.totalPools == 0 && len(sc.query.names) == 0
	lacksPools := len(sc.unmatchedNames) > 0 || foundNothing
	if !req.readsCluster() || !lacksPools || sc.query.shard != nil {
		return namespaceSearch{}
	}

	c, err := live.Open(req.Config)
	if err != nil {
		return namespaceSearch{}
	}
	found, err := live.NamedPools(ctx, c, nil)
	return namespaceSearch{succeeded: err == nil, pools: found}
}

// otherNamespacesOf says in which namespaces a missing pool is, or returns "".
func otherNamespacesOf(n poolname.Ref, sc scope, search namespaceSearch) string {
	namespaces := n.Namespaces(slices.Concat(search.pools, sc.inputPools))
	if len(namespaces) == 0 || slices.Contains(namespaces, sc.query.namespace) {
		return ""
	}
	isWhereUserSaid := len(namespaces) == 1 && namespaces[0] == n.Namespace
	if isWhereUserSaid && sc.query.namespace == "" {
		return "" // NAMESPACE/NAME is right, so a filter such as -l must have left the pool out.
	}
	return "it is in " + namespaceList(namespaces)
}

// noPoolsHint suggests where to look when a live namespace or cluster has no pools.
func noPoolsHint(namespace string, search namespaceSearch) string {
	namespaces := lists.SortedUnique(lists.Map(search.pools, func(p poolname.Pool) string { return p.Namespace }))
	switch {
	case namespace == "" && !search.provesNoPools():
		return ""
	case namespace == "":
		return live.ManagementClusterHint
	case len(namespaces) > 0:
		return "there are pools in " + namespaceList(namespaces) + ": choose one with -n, or all with -A"
	case search.succeeded:
		return "no other namespace has pools: " + live.ManagementClusterHint
	}
	return "choose another namespace with -n, or all with -A"
}

func namespaceList(namespaces []string) string {
	if len(namespaces) == 1 {
		return "namespace " + namespaces[0]
	}
	return "the namespaces " + lists.JoinAtMost(namespaces, maxNamespacesInHint)
}
