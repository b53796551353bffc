package explainrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// readLists lists the watched objects, and matches the names of the command line against them. It
// explains no pool. What it learns about the names stays in the tracker, for later updates.
func (t *tracker) readLists(ctx context.Context) (*scope, error) {
	s, err := t.list(ctx)
	if err != nil {
		return nil, err
	}
	if len(t.query.names) == 0 {
		// There is nothing to match, so reuse the count of the last full evaluation.
		return &scope{snapshot: s, query: t.query, totalPools: t.totalPools}, nil
	}

	listed := selectPools(t.req, t.query, s).scope
	// Keep the resolved names, so that an ambiguous one keeps its meaning when its pool is deleted.
	t.query.names = listed.resolvedNames
	if t.widenedNamespaces != nil {
		return &listed, nil
	}

	// md/NAME in a hosted control plane's namespace means the NodePool that owns the MachineDeployment.
	// That is in another namespace, so list once more with both.
	t.widenedNamespaces, err = namespacesWithOwningNodePools(ctx, t.cluster, listed)
	if err != nil || t.widenedNamespaces == nil {
		return &listed, err
	}
	return t.readLists(ctx)
}

// list reads the pools and their machines, as few of them as the selection allows.
func (t *tracker) list(ctx context.Context) (*model.Snapshot, error) {
	switch {
	case t.widenedNamespaces != nil:
		return live.Pools(ctx, t.cluster, t.widenedNamespaces, nil)
	case t.query.shard == nil && !t.query.isOpenEnded(): // The user has named certain pools or clusters.
		if s, ok, err := t.listSelected(ctx); ok || err != nil {
			return s, err
		}
	}

	s, shard, err := listPools(ctx, t.cluster, t.query)
	if err != nil {
		return nil, err
	}
	t.query.shard = shard // With --shard, the filter must know the clusters that exist now.
	return s, nil
}

// listSelected reads machines only for the clusters with a selected pool. ok is false if a hosted
// control plane is not in its default namespace; the caller must then read everything.
func (t *tracker) listSelected(ctx context.Context) (_ *model.Snapshot, ok bool, err error) {
	namespaces := t.selectedNamespaces()
	r, err := live.PoolsAndClusters(ctx, t.cluster, namespaces)
	if err != nil {
		return nil, false, err
	}
	selected := selectPools(t.req, t.query, r.Snapshot())
	return live.WithMachines(ctx, t.cluster, r, selected.nodePools, selected.clusterAPIPools)
}

// selectedNamespaces returns the namespaces to read, or nil for all.
func (t *tracker) selectedNamespaces() []string {
	if t.query.namespace != "" {
		return []string{t.query.namespace}
	}
	named := lists.Map(t.query.names, func(n poolname.Ref) string { return n.Namespace })
	if slices.Contains(named, "") {
		return nil
	}
	return lists.SortedUnique(named)
}
