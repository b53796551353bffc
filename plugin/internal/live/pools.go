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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Pools lists NodePools and the pools of Cluster API with all that belongs to
// them, in some namespaces or, without any, in all. One namespace with machines is
// listed by itself, several with the whole cluster, so that the number of requests does
// not grow with the number of clusters; but a shard reads no namespace of others.
// inShard tells the NodePools of a shard, and is nil for the whole fleet.
func Pools(ctx context.Context, c *source.Cluster, own []string, inShard func(*model.Object) bool) (*model.Snapshot, error) {
	resources, err := ownerResources(ctx, c)
	if err != nil {
		return nil, err
	}
	r, err := c.List(ctx, listings(resources, own, nil))
	if err != nil {
		return nil, err
	}
	planes := controlPlanes(r, inShard)
	refusals := r.Snapshot()
	spaces := slices.Concat(planes, clusterSpaces(r, refused(refusals, nodepool.NodePoolKind)))
	if inShard != nil || refused(refusals, pools.ClusterKind) {
		spaces = append(spaces, own...)
	}
	if spaces = lists.Set(spaces); len(spaces) == 0 {
		return r.Snapshot(), nil
	}
	only := spaces
	if inShard == nil && (len(own) == 0 || len(planes) > 1) {
		only = nil
	}
	if len(planes) == 0 {
		rest, err := c.List(ctx, listings(source.WorkerResources(), only, spaces))
		if err != nil {
			return nil, err
		}
		r.Add(rest)
		return r.Snapshot(), nil
	}
	rest, err := readControlPlanes(ctx, c, only, spaces, own)
	if err != nil {
		return nil, err
	}
	if only != nil && len(rest.Objects(nodepool.MachineDeploymentKind))+len(rest.Objects(nodepool.MachineSetKind)) == 0 {
		// Some clusters keep control planes in namespaces of other names; only
		// the annotations of what is in there tell which.
		if rest, err = readControlPlanes(ctx, c, nil, spaces, own); err != nil {
			return nil, err
		}
	}
	r.Add(rest)
	return r.Snapshot(), nil
}

// IsManagement ends a message about a cluster without pools, which is usually a workload cluster.
const IsManagement = "is this the management cluster?"

// ownerResources are the kinds that own machines, as far as the cluster has them:
// those of HyperShift, of Cluster API, or both.
func ownerResources(ctx context.Context, c *source.Cluster) ([]source.Resource, error) {
	hosted, own := source.PoolResources(), source.ClusterPoolResources()
	for _, r := range hosted {
		if !r.Primary {
			continue
		}
		served, err := c.Serves(ctx, r)
		if err != nil || served {
			return slices.Concat(lists.Map(hosted, refusable), own), err
		}
	}
	served, err := c.Serves(ctx, own[0])
	if err != nil {
		return nil, err
	}
	if !served {
		return nil, errors.New("the cluster has no nodepools.hypershift.openshift.io and no clusters.cluster.x-k8s.io: neither API is installed; " + IsManagement)
	}
	return own, nil
}

// clusterSpaces are the namespaces of Clusters, with or without those that HyperShift made.
func clusterSpaces(r *source.Reading, hosted bool) []string {
	return namespaces(lists.Filter(r.Objects(pools.ClusterKind), func(o *model.Object) bool { return hosted || !pools.Hosted(o) }))
}

func namespaces(list []*model.Object) []string {
	return lists.Map(list, func(o *model.Object) string { return o.Namespace })
}

func readControlPlanes(ctx context.Context, c *source.Cluster, only, spaces, own []string) (*source.Reading, error) {
	wanted := listings(source.ControlPlaneResources(), only, spaces)
	secrets := source.Listing{Resource: source.SecretResource(), Otherwise: slices.Concat(spaces, own)}
	if only != nil {
		secrets.Namespaces = slices.Concat(only, own)
	}
	return c.List(ctx, append(wanted, secrets))
}

func listings(resources []source.Resource, only, otherwise []string) []source.Listing {
	return lists.Map(resources, func(r source.Resource) source.Listing {
		return source.Listing{Resource: r, Namespaces: only, Otherwise: otherwise}
	})
}

// controlPlanes are the control-plane namespaces of the NodePools, sorted.
func controlPlanes(r *source.Reading, inShard func(*model.Object) bool) []string {
	nodePools := r.Objects(nodepool.NodePoolKind)
	if inShard != nil {
		nodePools = lists.Filter(nodePools, inShard)
	}
	return lists.Set(lists.Map(nodePools, PlaneOf))
}

// PlaneOf is the control-plane namespace of a NodePool.
func PlaneOf(nodePool *model.Object) string {
	return nodepool.ControlPlaneNamespace(nodePool.Namespace, nodePool.Get("spec", "clusterName").Text())
}

// ClusterNames lists the metadata of the clusters in some namespaces or, without any, in all.
func ClusterNames(ctx context.Context, c *source.Cluster, among []string) (*source.Reading, error) {
	return c.List(ctx, listings(source.ClusterNames(), among, nil))
}

// PoolNames is ClusterNames for pools, with the clusters that they name.
func PoolNames(ctx context.Context, c *source.Cluster, among []string) (*source.Reading, error) {
	return c.List(ctx, listings(source.PoolNames(), among, nil))
}

// NamedPools describes the pools that PoolNames lists, without those that HyperShift makes for its NodePools.
func NamedPools(ctx context.Context, c *source.Cluster, among []string) ([]poolname.Pool, error) {
	r, err := PoolNames(ctx, c, among)
	if err != nil {
		return nil, err
	}

	var out []poolname.Pool
	for _, o := range r.Snapshot().All() {
		if _, hosted := nodepool.Owner(o); hosted {
			continue
		}
		label, _ := o.Label("cluster.x-k8s.io/cluster-name")
		out = append(out, poolname.Of(o, cmp.Or(o.Find("spec", "clusterName").Text(), label)))
	}
	return out, nil
}
