package explainrun

import (
	"context"
	"hash/fnv"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// shardFilter decides what belongs to one shard of --shard. All objects of a cluster are in the same
// shard, which depends only on the cluster's name and the number of shards.
type shardFilter struct {
	report.Shard
	// controlPlaneNamespaces are those of hosted control planes, which belong to their HostedCluster's shard.
	controlPlaneNamespaces map[string]bool
	// knownClusters has the namespace and name of each live cluster, and is nil for files. Pools of
	// other clusters go to the first shard.
	knownClusters map[[2]string]bool
}

func (p *shardFilter) includesCluster(namespace, cluster string) bool {
	if p == nil {
		return true
	}
	key := namespace
	if !p.controlPlaneNamespaces[namespace] {
		if p.knownClusters != nil && !p.knownClusters[[2]string{namespace, cluster}] {
			return p.Index == 1
		}
		// Two HostedClusters that share a namespace stay together, too.
		key = nodepool.ControlPlaneNamespace(namespace, cluster)
	}
	h := fnv.New64a()
	_, _ = h.Write([]byte(key)) // never fails
	return h.Sum64()%uint64(p.Of) == uint64(p.Index-1)
}

// includes reports whether an object belongs to the shard. A nil filter includes everything.
func (p *shardFilter) includes(o *model.Object) bool {
	return p == nil || p.includesCluster(o.Namespace, clusterNameOf(o))
}

func clusterNameOf(o *model.Object) string {
	if o.GroupKind() == nodepool.HostedClusterKind {
		return o.Name
	}
	return model.Clusters{}.Of(o)
}

func (p *shardFilter) setHostedClusters(clusters []*model.Object) {
	p.controlPlaneNamespaces = map[string]bool{}
	for _, o := range clusters {
		p.controlPlaneNamespaces[nodepool.ControlPlaneNamespace(o.Namespace, o.Name)] = true
	}
}

// findNamespaces returns those of the namespaces (nil for all) that have clusters of this shard. The
// first shard also looks for pools whose cluster is gone, so that no pool is missed.
func (p *shardFilter) findNamespaces(ctx context.Context, c *source.Cluster, namespaces []string) ([]string, error) {
	r, err := live.ClusterNames(ctx, c, namespaces)
	if err != nil {
		return nil, err
	}
	clusters := slices.Concat(r.Objects(nodepool.HostedClusterKind), r.Objects(pools.ClusterKind))
	p.setHostedClusters(r.Objects(nodepool.HostedClusterKind))
	p.knownClusters = map[[2]string]bool{}
	for _, o := range clusters {
		p.knownClusters[[2]string{o.Namespace, o.Name}] = true
	}
	if p.Index == 1 {
		if r, err = live.PoolNames(ctx, c, namespaces); err != nil {
			return nil, err
		}
		clusters = append(clusters, r.Snapshot().All()...)
	}
	inShard := lists.Filter(clusters, p.includes)
	return lists.SortedUnique(lists.Map(inShard, func(o *model.Object) string { return o.Namespace })), nil
}
