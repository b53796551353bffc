package live

import (
	"context"
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Pools lists HyperShift NodePools and Cluster API pools with their machines, in the requested namespaces
// or, without any, in all. If several processes divide a fleet among them, inShard selects the NodePools
// of this one. Otherwise it is nil.
//
// It takes two rounds, because the machines of a NodePool are not in its namespace: for the HostedCluster
// prod in the namespace clusters, they are in the control-plane namespace clusters-prod.
func Pools(ctx context.Context, c *source.Cluster, requested []string, inShard func(*model.Object) bool) (*model.Snapshot, error) {
	resources, err := poolAndClusterResources(ctx, c)
	if err != nil {
		return nil, err
	}
	r, err := c.List(ctx, listings(resources, requested, nil))
	if err != nil {
		return nil, err
	}

	search, err := planMachineSearch(ctx, c, r, requested, inShard)
	if err != nil {
		return nil, err
	}
	if len(search.namespaces) == 0 {
		return r.Snapshot(), nil
	}
	machines, err := search.read(ctx, c)
	if err != nil {
		return nil, err
	}
	r.Add(machines)
	return r.Snapshot(), nil
}

// machineSearch says where to list MachineDeployments, MachineSets and Machines.
type machineSearch struct {
	// namespaces are expected to have machines. requested are those that the user named.
	namespaces, requested []string
	// clusterWide lists all namespaces at once, and only falls back to the above if that is forbidden.
	clusterWide  bool
	hasNodePools bool
}

// planMachineSearch derives the second round from the pools and clusters of the first.
func planMachineSearch(ctx context.Context, c *source.Cluster, firstRound *source.Reading, requested []string, inShard func(*model.Object) bool) (machineSearch, error) {
	isSharded := inShard != nil
	controlPlaneNamespaces := nodePoolControlPlanes(firstRound, inShard)

	// If NodePools may not be listed, the Clusters that HyperShift created lead to their machines.
	listed := firstRound.Snapshot()
	includeHosted := wasRefused(listed, nodepool.NodePoolKind)
	namespaces := slices.Concat(controlPlaneNamespaces, clusterNamespaces(firstRound, includeHosted))

	// Any requested namespace may have machines if Clusters may not be listed. The same holds for a shard,
	// which requests only the namespaces of its clusters.
	if isSharded || wasRefused(listed, pools.ClusterKind) {
		namespaces = append(namespaces, requested...)
	}
	withoutCluster, err := otherPoolNamespaces(ctx, c, firstRound, requested, namespaces)
	if err != nil {
		return machineSearch{}, err
	}

	// A cluster-wide list keeps the number of requests constant, but a shard must read only its own namespaces.
	mayBeMany := len(requested) == 0 || len(controlPlaneNamespaces) > 1
	return machineSearch{
		namespaces:   lists.SortedUnique(append(namespaces, withoutCluster...)),
		requested:    requested,
		clusterWide:  mayBeMany && !isSharded,
		hasNodePools: len(controlPlaneNamespaces) > 0,
	}, nil
}

func (s machineSearch) read(ctx context.Context, c *source.Cluster) (*source.Reading, error) {
	if !s.hasNodePools {
		return c.List(ctx, s.listingsOf(source.WorkerResources(), s.namespaces))
	}

	found, err := c.List(ctx, s.hyperShiftListings())
	if err != nil {
		return nil, err
	}
	if s.clusterWide || len(found.Objects(nodepool.MachineDeploymentKind))+len(found.Objects(nodepool.MachineSetKind)) > 0 {
		return found, nil
	}

	// Some clusters name their control-plane namespaces differently. Only a cluster-wide list finds those.
	s.clusterWide = true
	return c.List(ctx, s.hyperShiftListings())
}

// hyperShiftListings requests the machines, and the Secrets both beside them and beside the NodePools.
func (s machineSearch) hyperShiftListings() []source.Listing {
	machines := s.listingsOf(source.ControlPlaneResources(), s.namespaces)
	secrets := s.listingsOf([]source.Resource{source.SecretResource()}, slices.Concat(s.namespaces, s.requested))
	return append(machines, secrets...)
}

func (s machineSearch) listingsOf(resources []source.Resource, namespaces []string) []source.Listing {
	if s.clusterWide {
		return listings(resources, nil, namespaces)
	}
	return listings(resources, namespaces, namespaces)
}

// ManagementClusterHint ends a message about a cluster without pools, which is usually a workload
// cluster.
const ManagementClusterHint = "is this the management cluster?"

// poolAndClusterResources returns the kinds of pools and clusters to list: those of Cluster API, and those of
// HyperShift if it is installed.
func poolAndClusterResources(ctx context.Context, c *source.Cluster) ([]source.Resource, error) {
	hyperShift, clusterAPI := source.PoolResources(), source.ClusterPoolResources()
	for _, r := range hyperShift {
		if !r.Primary { // Only an essential kind, such as NodePool, shows whether HyperShift is installed.
			continue
		}
		served, err := c.Serves(ctx, r)
		if err != nil || served {
			// The user may have access to only one of the two APIs, so a forbidden list is no error.
			return slices.Concat(lists.Map(hyperShift, allowRefusal), clusterAPI), err
		}
	}
	clusters := clusterAPI[0]
	served, err := c.Serves(ctx, clusters)
	if err != nil {
		return nil, err
	}
	if !served {
		return nil, errors.New("the cluster has no nodepools.hypershift.openshift.io and no clusters.cluster.x-k8s.io: neither API is installed; " + ManagementClusterHint)
	}
	return clusterAPI, nil
}

// clusterNamespaces returns the namespaces of Clusters, optionally with those that HyperShift created.
func clusterNamespaces(r *source.Reading, includeHosted bool) []string {
	return namespacesOf(lists.Filter(r.Objects(pools.ClusterKind), func(o *model.Object) bool { return includeHosted || !pools.Hosted(o) }))
}

// otherPoolNamespaces returns the requested namespaces, besides the known ones, that have Cluster API
// pools although they have no Cluster. A forbidden list is no problem here, because a user of HyperShift
// needs no access to MachineDeployments in the namespace of the NodePools.
func otherPoolNamespaces(ctx context.Context, c *source.Cluster, firstRound *source.Reading, requested, known []string) ([]string, error) {
	others := lists.Filter(requested, func(namespace string) bool { return !slices.Contains(known, namespace) })
	if len(others) == 0 && len(known) > 0 {
		return nil, nil
	}

	// If no namespace was requested and none is known, others is empty, and the list is cluster-wide.
	deployments, err := c.List(ctx, listingsIn(others, machineDeploymentResources()...))
	if err != nil {
		return nil, err
	}
	found := slices.Concat(deployments.Objects(pools.MachineDeploymentKind), firstRound.Objects(pools.MachinePoolKind), firstRound.Objects(pools.KubeadmPlaneKind))
	return namespacesOf(slices.DeleteFunc(found, func(o *model.Object) bool {
		_, ofNodePool := nodepool.Owner(o)
		return ofNodePool
	})), nil
}

func machineDeploymentResources() []source.Resource {
	return lists.Filter(source.WorkerResources(), func(r source.Resource) bool { return r.GroupKind() == pools.MachineDeploymentKind })
}

func namespacesOf(list []*model.Object) []string {
	return lists.Map(list, func(o *model.Object) string { return o.Namespace })
}

// listings returns a request for each resource in the namespaces. Without namespaces the request is
// cluster-wide, and if that is forbidden, it is repeated in each namespace of fallback.
func listings(resources []source.Resource, namespaces, fallback []string) []source.Listing {
	return lists.Map(resources, func(r source.Resource) source.Listing {
		return source.Listing{Resource: r, Namespaces: namespaces, Otherwise: fallback}
	})
}

// nodePoolControlPlanes returns the control-plane namespaces of the NodePools, sorted.
func nodePoolControlPlanes(r *source.Reading, inShard func(*model.Object) bool) []string {
	nodePools := r.Objects(nodepool.NodePoolKind)
	if inShard != nil {
		nodePools = lists.Filter(nodePools, inShard)
	}
	return lists.SortedUnique(lists.Map(nodePools, ControlPlaneNamespace))
}

// ControlPlaneNamespace returns the namespace of a NodePool's hosted control plane.
func ControlPlaneNamespace(nodePool *model.Object) string {
	return nodepool.ControlPlaneNamespace(nodePool.Namespace, nodePool.Get("spec", "clusterName").Text())
}
