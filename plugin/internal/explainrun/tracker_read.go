package explainrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// readLists gets the listed objects from the watch, and resolves the selected names against them.
func (t *tracker) readLists(ctx context.Context) (*view, error) {
	s, err := t.list(ctx)
	if err != nil {
		return nil, err
	}
	v := t.newView()
	v.snapshot = s
	v.total = t.total
	if len(t.selection.names) == 0 {
		return v, nil
	}

	v.choose(s)
	// Keep the resolved names, so that an ambiguous one keeps its meaning when its pool is deleted.
	t.selection.names = v.names
	v.clusterPools = nil

	if t.namespaces != nil {
		return v, nil
	}
	// If a name means a NodePool's MachineDeployment, list again with that NodePool's namespace.
	if t.namespaces, err = v.ownerNamespaces(ctx, t.cluster); err != nil || t.namespaces == nil {
		return v, err
	}
	return t.readLists(ctx)
}

func (t *tracker) list(ctx context.Context) (*model.Snapshot, error) {
	switch {
	case t.namespaces != nil:
		return live.Pools(ctx, t.cluster, t.namespaces, nil)
	case t.part == nil && !t.selection.isOpenEnded():
		if s, ok, err := t.listSelected(ctx); ok || err != nil {
			return s, err
		}
	}
	return t.readLive(ctx, t.cluster, t.namespace)
}

// listSelected reads machines only for the clusters with a selected pool. ok is false if a hosted
// control plane is not in its default namespace.
func (t *tracker) listSelected(ctx context.Context) (_ *model.Snapshot, ok bool, err error) {
	namespaces := t.selectedNamespaces()
	r, err := live.PoolsAndClusters(ctx, t.cluster, namespaces)
	if err != nil {
		return nil, false, err
	}
	v := t.newView()
	_, nodePools := v.choose(r.Snapshot())
	return live.WithMachines(ctx, t.cluster, r, nodePools, v.clusterPools)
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
