package explainrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// findEmptyClusters returns the Clusters and HostedClusters that have one of the names but no pools,
// and the names that still match nothing.
func findEmptyClusters(sc scope, names []poolname.Ref) (clusters []*model.Object, unmatched []poolname.Ref) {
	if len(names) == 0 {
		return nil, nil
	}

	var matched []poolname.Ref
	for _, cluster := range listClusters(sc) {
		namesOfCluster := lists.Filter(names, func(n poolname.Ref) bool { return selectsAllPoolsOf(n, cluster) })
		if len(namesOfCluster) == 0 || hasPoolOf(sc.inputPools, cluster) {
			continue
		}

		matched = append(matched, namesOfCluster...)
		clusters = append(clusters, cluster)
	}
	return clusters, lists.Filter(names, func(n poolname.Ref) bool { return !slices.Contains(matched, n) })
}

// findDeletedClusters returns the clusters that are being deleted and have none of the input's pools. A query
// that names pools or clusters gets none.
func findDeletedClusters(sc scope, all poolSet) []*model.Object {
	q := sc.query
	if !q.findsStuckClusters || len(q.names) > 0 {
		return nil
	}

	deleted := lists.Filter(listClusters(sc), func(cluster *model.Object) bool {
		hasWantedKind := q.hostedCluster == "" || cluster.GroupKind() == nodepool.HostedClusterKind
		return conditions.IsDeleting(cluster) && hasWantedKind && q.passesFilters(cluster, cluster.Name)
	})
	if len(deleted) == 0 {
		return nil
	}
	inputPools := describePools(all)
	return lists.Filter(deleted, func(cluster *model.Object) bool { return !hasPoolOf(inputPools, cluster) })
}

// listClusters returns the Clusters and HostedClusters in the query's namespace. It omits a Cluster that is part
// of a HostedCluster.
func listClusters(sc scope) []*model.Object {
	namespace := sc.query.namespace
	standalone := lists.Filter(sc.snapshot.List(model.ClusterKind, namespace), func(o *model.Object) bool { return !pools.Hosted(o) })
	return slices.Concat(standalone, sc.snapshot.List(nodepool.HostedClusterKind, namespace))
}

// selectsAllPoolsOf reports whether a name would select every pool that the cluster creates.
func selectsAllPoolsOf(n poolname.Ref, cluster *model.Object) bool {
	// Test with an imaginary pool whose name is invalid, so that only its cluster can select it.
	future := poolname.Pool{Kind: model.MachineDeploymentKind.Kind, Namespace: cluster.Namespace, Cluster: cluster.Name, Name: "/"}
	if cluster.GroupKind() == nodepool.HostedClusterKind {
		future.Kind = model.NodePoolKind.Kind
	}

	resolved, selects := n.Resolve([]poolname.Pool{future})
	return selects && resolved.NamesCluster()
}

func hasPoolOf(all []poolname.Pool, cluster *model.Object) bool {
	return slices.ContainsFunc(all, func(p poolname.Pool) bool { return p.Namespace == cluster.Namespace && p.Cluster == cluster.Name })
}
