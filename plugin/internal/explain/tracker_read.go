package explain

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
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

func (t *tracker) list(ctx context.Context) (*checks.Snapshot, error) {
	switch {
	case t.namespaces != nil:
		return readPools(ctx, t.cluster, t.namespaces, nil)
	case t.part == nil && !t.selection.open():
		if s, ok, err := t.listSelected(ctx); ok || err != nil {
			return s, err
		}
	}
	return t.readLive(ctx, t.cluster, t.namespace)
}

// listSelected reads the machines only of the clusters with a selected pool: those of a
// HostedCluster in its control-plane namespace, and others by their label. It is false if
// a control plane is not in the namespace that its name implies.
func (t *tracker) listSelected(ctx context.Context) (_ *checks.Snapshot, ok bool, err error) {
	own := t.selectedNamespaces()
	r, err := t.listOwners(ctx, own)
	if err != nil {
		return nil, false, err
	}
	v := t.newView()
	_, nodePools := v.choose(r.Snapshot())
	var wanted []source.Listing
	planes := lists.Set(lists.Map(nodePools, planeOf))
	if len(planes) > 0 {
		wanted = append(within(planes, source.ControlPlaneResources()...), within(slices.Concat(planes, namespaces(nodePools)), source.SecretResource())...)
	}
	if len(v.clusterPools) > 0 {
		clusters := lists.Map(v.clusterPools, func(p *pools.Pool) string { return p.Cluster })
		for _, resource := range source.WorkerResources() {
			if resource.GroupKind() != pools.MachineDeploymentKind {
				wanted = append(wanted, within(namespaces(objectsOf(v.clusterPools)), resource.OfClusters(clusters))...)
			}
		}
	}
	rest, err := t.cluster.List(ctx, wanted)
	if err != nil {
		return nil, false, err
	}
	r.Add(rest)
	s := r.Snapshot()
	lacksWorkloads := func(plane string) bool {
		return len(s.List(nodepool.MachineDeploymentKind, plane))+len(s.List(nodepool.MachineSetKind, plane)) == 0
	}
	return s, !slices.ContainsFunc(planes, lacksWorkloads), nil
}

// selectedNamespaces are empty for all.
func (t *tracker) selectedNamespaces() []string {
	if t.namespace != "" {
		return []string{t.namespace}
	}
	named := lists.Map(t.selection.names, func(n poolName) string { return n.namespace })
	if slices.Contains(named, "") {
		return nil
	}
	return lists.Set(named)
}

// listOwners reads the pools of all kinds with their clusters, as readPools finds them.
func (t *tracker) listOwners(ctx context.Context, own []string) (*source.Reading, error) {
	resources, err := ownerResources(ctx, t.cluster)
	if err != nil {
		return nil, err
	}
	r, err := t.cluster.List(ctx, within(own, resources...))
	if err != nil {
		return nil, err
	}
	refusals := r.Snapshot()
	spaces := clusterSpaces(r, refused(refusals, nodepool.NodePoolKind))
	if refused(refusals, pools.ClusterKind) {
		spaces = append(spaces, own...)
	}
	if len(spaces) == 0 {
		return r, nil
	}
	isDeployment := func(r source.Resource) bool { return r.GroupKind() == pools.MachineDeploymentKind }
	deployments, err := t.cluster.List(ctx, within(spaces, lists.Filter(source.WorkerResources(), isDeployment)...))
	if err != nil {
		return nil, err
	}
	r.Add(deployments)
	return r, nil
}

// manyNamespaces is the number from which one watch of the cluster costs less than one in each.
const manyNamespaces = 16

// within lists resources in some namespaces or, without any, in all.
func within(spaces []string, resources ...source.Resource) []source.Listing {
	if spaces = lists.Set(spaces); len(spaces) >= manyNamespaces {
		return listings(resources, nil, spaces)
	}
	return listings(resources, spaces, nil)
}
