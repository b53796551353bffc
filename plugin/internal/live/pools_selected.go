package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// PoolsAndClusters lists the pools of all kinds with their clusters, but unlike Pools without their
// machines.
func PoolsAndClusters(ctx context.Context, c *source.Cluster, requested []string) (*source.Reading, error) {
	resources, err := ownerResources(ctx, c)
	if err != nil {
		return nil, err
	}
	r, err := c.List(ctx, listingsIn(requested, resources...))
	if err != nil {
		return nil, err
	}
	owners := r.Snapshot()
	namespaces := clusterNamespaces(r, wasRefused(owners, nodepool.NodePoolKind))
	if wasRefused(owners, pools.ClusterKind) {
		namespaces = append(namespaces, requested...)
	}
	withoutCluster, err := otherPoolNamespaces(ctx, c, r, requested, namespaces)
	if err != nil {
		return nil, err
	}
	namespaces = append(namespaces, withoutCluster...)
	if len(namespaces) == 0 {
		return r, nil
	}
	deployments, err := c.List(ctx, listingsIn(namespaces, machineDeploymentResources()...))
	if err != nil {
		return nil, err
	}
	r.Add(deployments)
	return r, nil
}

// WithMachines adds to a result of PoolsAndClusters the machines of the given pools' clusters. It
// returns false if a hosted control plane is not in the namespace that its name implies.
func WithMachines(ctx context.Context, c *source.Cluster, r *source.Reading, nodePools []*model.Object, clusterPools []*pools.Pool) (snapshot *model.Snapshot, complete bool, err error) {
	var wanted []source.Listing
	controlPlaneNamespaces := lists.SortedUnique(lists.Map(nodePools, ControlPlaneNamespace))
	if len(controlPlaneNamespaces) > 0 {
		wanted = append(listingsIn(controlPlaneNamespaces, source.ControlPlaneResources()...), listingsIn(slices.Concat(controlPlaneNamespaces, namespacesOf(nodePools)), source.SecretResource())...)
	}
	if len(clusterPools) > 0 {
		clusters := lists.Map(clusterPools, func(p *pools.Pool) string { return p.Cluster })
		namespaces := lists.Map(clusterPools, func(p *pools.Pool) string { return p.Object.Namespace })
		for _, resource := range source.WorkerResources() {
			if resource.GroupKind() != pools.MachineDeploymentKind {
				wanted = append(wanted, listingsIn(namespaces, resource.OfClusters(clusters))...)
			}
		}
	}
	rest, err := c.List(ctx, wanted)
	if err != nil {
		return nil, false, err
	}
	r.Add(rest)
	s := r.Snapshot()
	lacksWorkloads := func(namespace string) bool {
		return len(s.List(nodepool.MachineDeploymentKind, namespace))+len(s.List(nodepool.MachineSetKind, namespace)) == 0
	}
	return s, !slices.ContainsFunc(controlPlaneNamespaces, lacksWorkloads), nil
}

// manyNamespaces is the number from which one cluster-wide watch costs less than one in each namespace.
const manyNamespaces = 16

// listingsIn returns listings for some namespaces or, without any, for all.
func listingsIn(namespaces []string, resources ...source.Resource) []source.Listing {
	if namespaces = lists.SortedUnique(namespaces); len(namespaces) >= manyNamespaces {
		return listings(resources, nil, namespaces)
	}
	return listings(resources, namespaces, nil)
}
