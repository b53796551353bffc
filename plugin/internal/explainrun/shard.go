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

// part decides what belongs to a shard: always everything of a cluster. It depends on
// nothing but the names of clusters and the number of shards.
type part struct {
	report.Shard
	// planes are the namespaces of hosted control planes: what is in there goes with the
	// HostedCluster.
	planes map[string]bool
	// known are the clusters of a live cluster, by namespace and name; nil for files.
	// Pools of others are left to the first shard.
	known map[[2]string]bool
}

// takes reports whether a cluster belongs to the shard.
func (p *part) takes(namespace, cluster string) bool {
	if p == nil {
		return true
	}
	key := namespace
	if !p.planes[namespace] {
		if p.known != nil && !p.known[[2]string{namespace, cluster}] {
			return p.Index == 1
		}
		// Two HostedClusters that share a namespace stay together, too.
		key = nodepool.ControlPlaneNamespace(namespace, cluster)
	}
	h := fnv.New64a()
	_, _ = h.Write([]byte(key)) // never fails
	return h.Sum64()%uint64(p.Of) == uint64(p.Index-1)
}

// owns reports whether the shard speaks about an object.
func (p *part) owns(o *model.Object) bool { return p == nil || p.takes(o.Namespace, clusterNameOf(o)) }

func clusterNameOf(o *model.Object) string {
	if o.GroupKind() == nodepool.HostedClusterKind {
		return o.Name
	}
	return model.Clusters{}.Of(o)
}

// host notes the control planes of HostedClusters.
func (p *part) host(clusters []*model.Object) {
	p.planes = map[string]bool{}
	for _, o := range clusters {
		p.planes[nodepool.ControlPlaneNamespace(o.Namespace, o.Name)] = true
	}
}

// survey finds the namespaces with clusters of the shard, among some or all. Every
// shard asks for the names of all clusters. The first one also looks for pools whose
// cluster is gone, so that the shards together leave none out.
func (p *part) survey(ctx context.Context, c *source.Cluster, among []string) ([]string, error) {
	r, err := live.ClusterNames(ctx, c, among)
	if err != nil {
		return nil, err
	}
	clusters := slices.Concat(r.Objects(nodepool.HostedClusterKind), r.Objects(pools.ClusterKind))
	p.host(r.Objects(nodepool.HostedClusterKind))
	p.known = map[[2]string]bool{}
	for _, o := range clusters {
		p.known[[2]string{o.Namespace, o.Name}] = true
	}
	if p.Index == 1 {
		if r, err = live.PoolNames(ctx, c, among); err != nil {
			return nil, err
		}
		clusters = append(clusters, r.Snapshot().All()...)
	}
	own := lists.Filter(clusters, p.owns)
	return lists.Set(lists.Map(own, func(o *model.Object) string { return o.Namespace })), nil
}
