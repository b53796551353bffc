package explainrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// readLists returns a view with the watched objects and the resolved names, but no explained pools.
func (t *tracker) readLists(ctx context.Context) (*view, error) {
	s, err := t.list(ctx)
	if err != nil {
		return nil, err
	}
	v := t.newView()
	v.snapshot = s
	v.totalPools = t.totalPools
	if len(t.selection.names) == 0 {
		return v, nil
	}

	v.selectPools(s)
	// Keep the resolved names, so that an ambiguous one keeps its meaning when its pool is deleted.
	t.selection.names = v.resolvedNames
	v.clusterAPIPools = nil // only the names were needed

	if t.widenedNamespaces != nil {
		return v, nil
	}
	// If a name means a NodePool's MachineDeployment, list again with that NodePool's namespace.
	t.widenedNamespaces, err = v.ownerNamespaces(ctx, t.cluster)
	if err != nil || t.widenedNamespaces == nil {
		return v, err
	}
	return t.readLists(ctx)
}

// list reads the pools and their machines, as few of them as the selection allows.
func (t *tracker) list(ctx context.Context) (*model.Snapshot, error) {
	switch {
	case t.widenedNamespaces != nil:
		return live.Pools(ctx, t.cluster, t.widenedNamespaces, nil)
	case t.shardFilter == nil && !t.selection.isOpenEnded():
		if s, ok, err := t.listSelected(ctx); ok || err != nil {
			return s, err
		}
	}
	return t.readLive(ctx, t.cluster, t.namespace)
}

// listSelected reads machines only for the clusters with a selected pool. ok is false if a hosted
// control plane is not in its default namespace; the caller must then read everything.
func (t *tracker) listSelected(ctx context.Context) (_ *model.Snapshot, ok bool, err error) {
	namespaces := t.selectedNamespaces()
	r, err := live.PoolsAndClusters(ctx, t.cluster, namespaces)
	if err != nil {
		return nil, false, err
	}
	v := t.newView()
	_, nodePools := v.selectPools(r.Snapshot())
	return live.WithMachines(ctx, t.cluster, r, nodePools, v.clusterAPIPools)
}

// selectedNamespaces returns the namespaces to read, or nil for all.
func (t *tracker) selectedNamespaces() []string {
	if t.namespace != "" {
		return []string{t.namespace}
	}
	named := lists.Map(t.selection.names, func(n poolname.Ref) string { return n.Namespace })
	if slices.Contains(named, "") {
		return nil
	}
	return lists.SortedUnique(named)
}
