package explainrun

import (
	"context"
	"hash/fnv"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// shardFilter decides what belongs to one shard of --shard. All objects of a cluster are in the same
// shard, which depends only on the cluster's name and the number of shards.
type shardFilter struct {
	explain.Shard
	// controlPlaneNamespaces are those of hosted control planes, which belong to their HostedCluster's shard.
	controlPlaneNamespaces map[string]bool
	// knownClusters has the namespace and name of each live cluster, and is nil for files. Pools of
	// other clusters go to the first shard.
	knownClusters map[types.NamespacedName]bool
}

func newShardFilter(shard explain.Shard, hostedClusters []*model.Object) *shardFilter {
	filter := &shardFilter{Shard: shard, controlPlaneNamespaces: map[string]bool{}}
	for _, o := range hostedClusters {
		filter.controlPlaneNamespaces[hosted.ControlPlaneNamespace(o.Namespace, o.Name)] = true
	}
	return filter
}

// includesCluster reports whether the objects of a cluster belong to the shard.
//
// The HostedCluster clusters/prod has its Machines in the namespace clusters-prod. To keep them together,
// every cluster is hashed by the namespace that its hosted control plane has, or would have. Two
// HostedClusters that share that namespace stay together, too.
func (p *shardFilter) includesCluster(namespace, cluster string) bool {
	switch {
	case p == nil:
		return true
	case p.controlPlaneNamespaces[namespace]:
		return p.ownsKey(namespace)
	case p.isMissingCluster(namespace, cluster):
		return p.Index == firstShard
	}
	return p.ownsKey(hosted.ControlPlaneNamespace(namespace, cluster))
}

// firstShard is the lowest Index. The highest is Of, the number of shards.
const firstShard = 1

func (p *shardFilter) ownsKey(key string) bool {
	h := fnv.New64a()
	_, _ = h.Write([]byte(key)) // never fails
	return h.Sum64()%uint64(p.Of) == uint64(p.Index-firstShard)
}

func (p *shardFilter) isMissingCluster(namespace, cluster string) bool {
	return p.knownClusters != nil && !p.knownClusters[types.NamespacedName{Namespace: namespace, Name: cluster}]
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

// readShard lists the names of the clusters in some namespaces (nil for all). It returns the shard's
// filter, and the namespaces in which the shard has clusters.
func readShard(ctx context.Context, c *source.Cluster, shard explain.Shard, namespaces []string) (*shardFilter, []string, error) {
	clusters, err := live.NamesOfClusters(ctx, c, namespaces)
	if err != nil {
		return nil, nil, err
	}
	hostedClusters := clusters.Objects(nodepool.HostedClusterKind)
	candidates := slices.Concat(hostedClusters, clusters.Objects(model.ClusterKind))

	filter := newShardFilter(shard, hostedClusters)
	filter.knownClusters = map[types.NamespacedName]bool{}
	for _, o := range candidates {
		filter.knownClusters[types.NamespacedName{Namespace: o.Namespace, Name: o.Name}] = true
	}

	// The first shard also looks for pools whose cluster is gone, so that no pool is missed.
	if shard.Index == firstShard {
		allPools, err := live.PoolNames(ctx, c, namespaces)
		if err != nil {
			return nil, nil, err
		}
		candidates = append(candidates, allPools.Snapshot().All()...)
	}

	inShard := lists.Filter(candidates, filter.includes)
	return filter, lists.SortedUnique(lists.Map(inShard, func(o *model.Object) string { return o.Namespace })), nil
}
