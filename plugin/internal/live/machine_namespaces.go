package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// planMachineSearch decides where to list machines, given the pools and Clusters of firstRound. Machines are
// in the control-plane namespace of a NodePool, beside a Cluster, or beside a pool whose Cluster is missing.
//
// requested are the user's namespaces, or empty for all. inShard is nil unless several processes divide a fleet.
func planMachineSearch(ctx context.Context, c *source.Cluster, firstRound *source.Reading, requested []string, inShard func(*model.Object) bool) (machineSearch, error) {
	isSharded := inShard != nil
	controlPlaneNamespaces := nodePoolControlPlanes(firstRound, inShard)

	// If NodePools may not be listed, the Clusters that HyperShift created lead to their machines.
	listed := firstRound.Snapshot()
	includeHosted := wasRefused(listed, model.NodePoolKind)
	namespaces := slices.Concat(controlPlaneNamespaces, clusterNamespaces(firstRound, includeHosted))

	// Any requested namespace may have machines if Clusters may not be listed. The same holds for a shard,
	// which requests only the namespaces of its clusters.
	if isSharded || wasRefused(listed, model.ClusterKind) {
		namespaces = append(namespaces, requested...)
	}

	withoutCluster, err := otherPoolNamespaces(ctx, c, firstRound, requested, namespaces)
	if err != nil {
		return machineSearch{}, err
	}
	namespaces = append(namespaces, withoutCluster...)

	// A cluster-wide list keeps the number of requests constant, but a shard must read only its own namespaces.
	mayBeMany := len(requested) == 0 || len(controlPlaneNamespaces) > 1
	return machineSearch{
		namespaces:   lists.SortedUnique(namespaces),
		requested:    requested,
		clusterWide:  mayBeMany && !isSharded,
		hasNodePools: len(controlPlaneNamespaces) > 0,
	}, nil
}

// nodePoolControlPlanes returns the control-plane namespaces of the NodePools, sorted.
func nodePoolControlPlanes(r *source.Reading, inShard func(*model.Object) bool) []string {
	nodePools := r.Objects(model.NodePoolKind)
	if inShard != nil {
		nodePools = lists.Filter(nodePools, inShard)
	}
	return lists.SortedUnique(lists.Map(nodePools, ControlPlaneNamespace))
}

// ControlPlaneNamespace returns the namespace of a NodePool's hosted control plane.
func ControlPlaneNamespace(nodePool *model.Object) string {
	return hosted.ControlPlaneNamespace(nodePool.Namespace, nodePool.Get("spec", "clusterName").Text())
}

// clusterNamespaces returns the namespaces of Clusters, optionally with those that HyperShift created.
func clusterNamespaces(r *source.Reading, includeHosted bool) []string {
	return namespacesOf(lists.Filter(r.Objects(model.ClusterKind), func(o *model.Object) bool { return includeHosted || !pools.Hosted(o) }))
}

// otherPoolNamespaces looks for pools without a Cluster wherever the request has led to no machines so far.
func otherPoolNamespaces(ctx context.Context, c *source.Cluster, firstRound *source.Reading, requested, withMachines []string) ([]string, error) {
	remaining := lists.Filter(requested, func(namespace string) bool { return !slices.Contains(withMachines, namespace) })
	foundNoneInWholeCluster := len(requested) == 0 && len(withMachines) == 0
	if len(remaining) > 0 || foundNoneInWholeCluster {
		return clusterAPIPoolNamespaces(ctx, c, firstRound, remaining)
	}
	return nil, nil
}

// clusterAPIPoolNamespaces returns the namespaces of the pools that no NodePool owns. firstRound lacks
// MachineDeployments, so those are listed in searchIn or, if that is empty, cluster-wide. A forbidden list is
// no problem: a user of HyperShift needs no access to MachineDeployments in the namespace of the NodePools.
func clusterAPIPoolNamespaces(ctx context.Context, c *source.Cluster, firstRound *source.Reading, searchIn []string) ([]string, error) {
	deployments, err := c.List(ctx, listingsIn(searchIn, machineDeploymentResources()...))
	if err != nil {
		return nil, err
	}
	found := slices.Concat(deployments.Objects(model.MachineDeploymentKind), firstRound.Objects(model.MachinePoolKind), firstRound.Objects(model.KubeadmControlPlaneKind))
	return namespacesOf(slices.DeleteFunc(found, func(o *model.Object) bool {
		_, ofNodePool := nodepool.Owner(o)
		return ofNodePool
	})), nil
}

func machineDeploymentResources() []source.Resource {
	return lists.Filter(source.WorkerResources(), func(r source.Resource) bool { return r.GroupKind() == model.MachineDeploymentKind })
}

func namespacesOf(list []*model.Object) []string {
	return lists.Map(list, func(o *model.Object) string { return o.Namespace })
}
