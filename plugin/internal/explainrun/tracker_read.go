package explainrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// readLists takes the lists from the watch, and finds the names that no pool has.
func (t *tracker) readLists(ctx context.Context) (*view, error) {
	s, err := t.list(ctx)
	if err != nil {
		return nil, err
	}
	v := t.newView()
	v.snapshot, v.total = s, t.total
	if len(t.selection.names) == 0 {
		return v, nil
	}
	v.choose(s)
	// The meaning of clusters/NAME must not change when that pool is left out or deleted.
	t.selection.names, v.clusterPools = v.names, nil
	if t.namespaces != nil {
		return v, nil
	}
	if t.namespaces, err = v.ownerNamespaces(ctx, t.cluster); err != nil || t.namespaces == nil {
		return v, err
	}
	return t.readLists(ctx)
}

func (t *tracker) list(ctx context.Context) (*model.Snapshot, error) {
	switch {
	case t.namespaces != nil:
		return live.Pools(ctx, t.cluster, t.namespaces, nil)
	case t.part == nil && !t.selection.open():
		if s, ok, err := t.listSelected(ctx); ok || err != nil {
			return s, err
		}
	}
	return t.readLive(ctx, t.cluster, t.namespace)
}

// listSelected reads the machines only of the clusters with a selected pool. It is false if
// a control plane is not in the namespace that its name implies.
func (t *tracker) listSelected(ctx context.Context) (_ *model.Snapshot, ok bool, err error) {
	own := t.selectedNamespaces()
	r, err := live.Owners(ctx, t.cluster, own)
	if err != nil {
		return nil, false, err
	}
	v := t.newView()
	_, nodePools := v.choose(r.Snapshot())
	return live.WithMachines(ctx, t.cluster, r, nodePools, v.clusterPools)
}

// selectedNamespaces are empty for all.
func (t *tracker) selectedNamespaces() []string {
	if t.namespace != "" {
		return []string{t.namespace}
	}
	named := lists.Map(t.selection.names, func(n poolname.Ref) string { return n.Namespace })
	if slices.Contains(named, "") {
		return nil
	}
	return lists.Set(named)
}
