package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// PoolsAndClusters lists the HyperShift NodePools and Cluster API pools of the requested namespaces, with
// their clusters. It leaves out the machines, which are most of a fleet's objects. A caller that wants
// only some pools chooses them from the result, and then calls WithMachines.
func PoolsAndClusters(ctx context.Context, c *source.Cluster, requested []string) (*source.Reading, error) {
	resources, err := poolAndClusterResources(ctx, c)
	if err != nil {
		return nil, err
	}
	r, err := listWithManagedControlPlanes(ctx, c, listingsIn(requested, resources...))
	if err != nil {
		return nil, err
	}

	// MachineDeployments are listed in the namespaces of Clusters. Those that HyperShift creates are left
	// out, unless RBAC forbids listing the NodePools that they belong to.
	listed := r.Snapshot()
	includeHosted := wasRefused(listed, model.NodePoolKind)
	namespaces := clusterNamespaces(r, includeHosted)
	if wasRefused(listed, model.ClusterKind) { // Any requested namespace may then have a Cluster.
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

// WithMachines adds to a result of PoolsAndClusters the machines of the given pools' clusters. Those of
// a NodePool are expected in the namespace that its HostedCluster's name implies, such as clusters-demo.
// complete is false if that has no MachineDeployment or MachineSet, so that they may be elsewhere.
func WithMachines(ctx context.Context, c *source.Cluster, r *source.Reading, nodePools []*model.Object, clusterPools []*pools.Pool) (snapshot *model.Snapshot, complete bool, err error) {
	var wanted []source.Listing
	controlPlaneNamespaces := lists.SortedUnique(lists.Map(nodePools, ControlPlaneNamespace))
	if len(controlPlaneNamespaces) > 0 {
		secretNamespaces := slices.Concat(controlPlaneNamespaces, namespacesOf(nodePools))
		wanted = listingsIn(controlPlaneNamespaces, source.ControlPlaneResources()...)
		wanted = append(wanted, listingsIn(secretNamespaces, source.SecretResource())...)
	}
	if len(clusterPools) > 0 {
		clusters := lists.Map(clusterPools, func(p *pools.Pool) string { return p.Cluster })
		namespaces := lists.Map(clusterPools, func(p *pools.Pool) string { return p.Object.Namespace })
		for _, resource := range source.WorkerResources() {
			if resource.GroupKind() != model.MachineDeploymentKind { // PoolsAndClusters has listed those.
				wanted = append(wanted, listingsIn(namespaces, resource.OfClusters(clusters))...)
			}
		}
	}
	machines, err := c.List(ctx, wanted)
	if err != nil {
		return nil, false, err
	}
	r.Add(machines)
	s := r.Snapshot()
	lacksMachines := func(namespace string) bool {
		return len(s.List(model.MachineDeploymentKind, namespace))+len(s.List(model.MachineSetKind, namespace)) == 0
	}
	return s, !slices.ContainsFunc(controlPlaneNamespaces, lacksMachines), nil
}

// manyNamespaces is the number from which one cluster-wide watch costs less than one in each namespace.
const manyNamespaces = 16

// listingsIn returns listings for some namespaces or, without any, for all.
func listingsIn(namespaces []string, resources ...source.Resource) []source.Listing {
	namespaces = lists.SortedUnique(namespaces)
	var ifForbidden []string
	if len(namespaces) >= manyNamespaces {
		// Ask once for the whole cluster, and for each namespace only if RBAC forbids that.
		namespaces, ifForbidden = nil, namespaces
	}
	return listings(resources, namespaces, ifForbidden)
}
