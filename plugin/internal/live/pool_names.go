package live

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// NamesOfClusters lists the metadata of the clusters in some namespaces or, without any, in all.
func NamesOfClusters(ctx context.Context, c *source.Cluster, namespaces []string) (*source.Reading, error) {
	return c.List(ctx, listings(source.NamesOfClusters(), namespaces, nil))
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
		out = append(out, poolname.Of(o, model.Clusters{}.Of(o)))
	}
	return out, nil
}
