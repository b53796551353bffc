package live

import (
	"context"
	"errors"
	"slices"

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
	r, err := listWithManagedControlPlanes(ctx, c, listings(resources, requested, nil))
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

func (s machineSearch) read(ctx context.Context, c *source.Cluster) (*source.Reading, error) {
	if !s.hasNodePools {
		machinesAndOwners := source.WorkerResources()
		return c.List(ctx, s.listingsOf(machinesAndOwners, s.namespaces))
	}

	found, err := c.List(ctx, s.hyperShiftListings())
	if err != nil {
		return nil, err
	}
	foundAny := len(found.Objects(model.MachineDeploymentKind))+len(found.Objects(model.MachineSetKind)) > 0
	if s.clusterWide || foundAny {
		return found, nil
	}

	// Some clusters name their control-plane namespaces differently. Only a cluster-wide list finds those.
	s.clusterWide = true
	return c.List(ctx, s.hyperShiftListings())
}

// hyperShiftListings requests the machines, and the Secrets both beside them and beside the NodePools.
func (s machineSearch) hyperShiftListings() []source.Listing {
	kindsInControlPlaneNamespace := source.ControlPlaneResources()
	machines := s.listingsOf(kindsInControlPlaneNamespace, s.namespaces)
	secrets := s.listingsOf([]source.Resource{source.SecretResource()}, slices.Concat(s.namespaces, s.requested))
	return append(machines, secrets...)
}

func (s machineSearch) listingsOf(resources []source.Resource, namespaces []string) []source.Listing {
	if s.clusterWide {
		var allNamespaces []string
		return listings(resources, allNamespaces, namespaces)
	}
	return listings(resources, namespaces, namespaces)
}

// ManagementClusterHint ends a message about a cluster without pools, which is usually a workload
// cluster.
const ManagementClusterHint = "is this the management cluster?"

// poolAndClusterResources returns the kinds of pools and clusters to list: those of Cluster API, and those of
// HyperShift if it is installed.
func poolAndClusterResources(ctx context.Context, c *source.Cluster) ([]source.Resource, error) {
	hyperShift := source.PoolResources()           // NodePools and HostedClusters
	clusterAPI := source.ResourcesOfClusterPools() // Clusters first, then MachinePools and control planes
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

// listings returns a request for each resource in the namespaces. Without namespaces the request is
// cluster-wide, and if that is forbidden, it is repeated in each namespace of fallback.
func listings(resources []source.Resource, namespaces, fallback []string) []source.Listing {
	return lists.Map(resources, func(r source.Resource) source.Listing {
		return source.Listing{Resource: r, Namespaces: namespaces, Otherwise: fallback}
	})
}
