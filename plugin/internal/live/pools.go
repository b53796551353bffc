package live

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Pools lists NodePools and Cluster API pools with all their objects, in the requested namespaces or,
// without any, in all. inShard selects the NodePools of one shard (a part of a split run), and is nil
// for all.
func Pools(ctx context.Context, c *source.Cluster, requested []string, inShard func(*model.Object) bool) (*model.Snapshot, error) {
	resources, err := ownerResources(ctx, c)
	if err != nil {
		return nil, err
	}
	r, err := c.List(ctx, listings(resources, requested, nil))
	if err != nil {
		return nil, err
	}

	// Find the namespaces that have machines. If listing NodePools or Clusters is forbidden, search
	// more.
	controlPlaneNamespaces := nodePoolControlPlanes(r, inShard)
	owners := r.Snapshot()
	machineNamespaces := slices.Concat(controlPlaneNamespaces, clusterNamespaces(r, wasRefused(owners, nodepool.NodePoolKind)))
	if inShard != nil || wasRefused(owners, pools.ClusterKind) {
		machineNamespaces = append(machineNamespaces, requested...)
	}
	withoutCluster, err := otherPoolNamespaces(ctx, c, r, requested, machineNamespaces)
	if err != nil {
		return nil, err
	}
	machineNamespaces = append(machineNamespaces, withoutCluster...)
	machineNamespaces = lists.SortedUnique(machineNamespaces)
	if len(machineNamespaces) == 0 {
		return r.Snapshot(), nil
	}

	// A cluster-wide list keeps the number of requests constant, but a shard must read only its own namespaces.
	listIn := machineNamespaces
	if inShard == nil && (len(requested) == 0 || len(controlPlaneNamespaces) > 1) {
		listIn = nil
	}
	if len(controlPlaneNamespaces) == 0 {
		rest, err := c.List(ctx, listings(source.WorkerResources(), listIn, machineNamespaces))
		if err != nil {
			return nil, err
		}
		r.Add(rest)
		return r.Snapshot(), nil
	}

	rest, err := readHostedControlPlanes(ctx, c, listIn, machineNamespaces, requested)
	if err != nil {
		return nil, err
	}
	if listIn != nil && len(rest.Objects(nodepool.MachineDeploymentKind))+len(rest.Objects(nodepool.MachineSetKind)) == 0 {
		// Some clusters name their control-plane namespaces differently. Only a cluster-wide list finds
		// those.
		if rest, err = readHostedControlPlanes(ctx, c, nil, machineNamespaces, requested); err != nil {
			return nil, err
		}
	}
	r.Add(rest)
	return r.Snapshot(), nil
}

// ManagementClusterHint ends a message about a cluster without pools, which is usually a workload
// cluster.
const ManagementClusterHint = "is this the management cluster?"

// ownerResources returns the kinds of pools and clusters to list: those of Cluster API, and those of
// HyperShift if it is installed.
func ownerResources(ctx context.Context, c *source.Cluster) ([]source.Resource, error) {
	hyperShift, clusterAPI := source.PoolResources(), source.ClusterPoolResources()
	for _, r := range hyperShift {
		if !r.Primary {
			continue
		}
		served, err := c.Serves(ctx, r)
		if err != nil || served {
			return slices.Concat(lists.Map(hyperShift, allowRefusal), clusterAPI), err
		}
	}
	served, err := c.Serves(ctx, clusterAPI[0])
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
func otherPoolNamespaces(ctx context.Context, c *source.Cluster, owners *source.Reading, requested, known []string) ([]string, error) {
	others := lists.Filter(requested, func(namespace string) bool { return !slices.Contains(known, namespace) })
	if len(others) == 0 && len(known) > 0 {
		return nil, nil
	}

	deployments, err := c.List(ctx, listingsIn(others, machineDeploymentResources()...))
	if err != nil {
		return nil, err
	}
	found := slices.Concat(deployments.Objects(pools.MachineDeploymentKind), owners.Objects(pools.MachinePoolKind), owners.Objects(pools.KubeadmPlaneKind))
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

// readHostedControlPlanes lists machines and Secrets in the namespaces listIn or, if that is nil,
// cluster-wide. If a cluster-wide list is forbidden, it falls back to the other namespaces.
func readHostedControlPlanes(ctx context.Context, c *source.Cluster, listIn, machineNamespaces, requested []string) (*source.Reading, error) {
	wanted := listings(source.ControlPlaneResources(), listIn, machineNamespaces)
	secrets := source.Listing{Resource: source.SecretResource(), Otherwise: slices.Concat(machineNamespaces, requested)}
	if listIn != nil {
		secrets.Namespaces = slices.Concat(listIn, requested)
	}
	return c.List(ctx, append(wanted, secrets))
}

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

// ClusterNames lists the metadata of the clusters in some namespaces or, without any, in all.
func ClusterNames(ctx context.Context, c *source.Cluster, namespaces []string) (*source.Reading, error) {
	return c.List(ctx, listings(source.ClusterNames(), namespaces, nil))
}

// PoolNames lists the pools in some namespaces or, without any, in all.
func PoolNames(ctx context.Context, c *source.Cluster, namespaces []string) (*source.Reading, error) {
	return c.List(ctx, listings(source.PoolNames(), namespaces, nil))
}

// NamedPools describes the pools that PoolNames lists, without those that HyperShift makes for its NodePools.
func NamedPools(ctx context.Context, c *source.Cluster, namespaces []string) ([]poolname.Pool, error) {
	r, err := PoolNames(ctx, c, namespaces)
	if err != nil {
		return nil, err
	}

	var out []poolname.Pool
	for _, o := range r.Snapshot().All() {
		if _, hosted := nodepool.Owner(o); hosted {
			continue
		}
		label, _ := o.Label(wellknown.ClusterNameLabel)
		out = append(out, poolname.Of(o, cmp.Or(o.Find("spec", "clusterName").Text(), label)))
	}
	return out, nil
}
