package explain

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"os"
	"slices"
	"strconv"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// CompletionIndex is set in the pods of an Indexed Job, from 0.
const CompletionIndex = "JOB_COMPLETION_INDEX"

// shardOptions say which part of a fleet is explained.
type shardOptions struct {
	text string
	// shard is nil for the whole fleet; part decides what belongs to it, and is nil
	// where whole contexts are dealt out.
	shard *report.Shard
	part  *part
}

func (o *shardOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringVar(&o.text, "shard", "", "explain shard I of N, as I/N, or as N in an Indexed Job; combine the results with \"report merge\"")
}

// complete reads the flag.
func (o *shardOptions) complete(named bool) error {
	if o.text == "" {
		return nil
	}
	text := o.text
	if n, err := strconv.Atoi(text); err == nil {
		i, err := strconv.Atoi(os.Getenv(CompletionIndex))
		if err != nil {
			return fmt.Errorf("--shard %d: use I/%d; N alone is enough where %s is set, as in the pods of an Indexed Job", n, n, CompletionIndex)
		}
		text = report.Shard{Index: i + 1, Of: n}.String()
	}
	s, err := report.ParseShard(text)
	switch {
	case err != nil:
		return fmt.Errorf("--shard %w", err)
	case named:
		return errors.New("--shard cannot be used with pool names")
	}
	o.shard, o.part = &s, &part{Shard: s}
	return nil
}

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
