package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Owners reads the pools of all kinds with their clusters, as Pools finds them.
func Owners(ctx context.Context, c *source.Cluster, own []string) (*source.Reading, error) {
	resources, err := ownerResources(ctx, c)
	if err != nil {
		return nil, err
	}
	r, err := c.List(ctx, within(own, resources...))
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
	deployments, err := c.List(ctx, within(spaces, lists.Filter(source.WorkerResources(), isDeployment)...))
	if err != nil {
		return nil, err
	}
	r.Add(deployments)
	return r, nil
}

// WithMachines adds to a reading of Owners the machines of the clusters of some pools: those of a
// HostedCluster in its control-plane namespace, and others by their label. It is false if
// a control plane is not in the namespace that its name implies.
func WithMachines(ctx context.Context, c *source.Cluster, r *source.Reading, nodePools []*model.Object, clusterPools []*pools.Pool) (*model.Snapshot, bool, error) {
	var wanted []source.Listing
	planes := lists.Set(lists.Map(nodePools, PlaneOf))
	if len(planes) > 0 {
		wanted = append(within(planes, source.ControlPlaneResources()...), within(slices.Concat(planes, namespaces(nodePools)), source.SecretResource())...)
	}
	if len(clusterPools) > 0 {
		clusters := lists.Map(clusterPools, func(p *pools.Pool) string { return p.Cluster })
		spaces := lists.Map(clusterPools, func(p *pools.Pool) string { return p.Object.Namespace })
		for _, resource := range source.WorkerResources() {
			if resource.GroupKind() != pools.MachineDeploymentKind {
				wanted = append(wanted, within(spaces, resource.OfClusters(clusters))...)
			}
		}
	}
	rest, err := c.List(ctx, wanted)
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

// manyNamespaces is the number from which one watch of the cluster costs less than one in each.
const manyNamespaces = 16

// within lists resources in some namespaces or, without any, in all.
func within(spaces []string, resources ...source.Resource) []source.Listing {
	if spaces = lists.Set(spaces); len(spaces) >= manyNamespaces {
		return listings(resources, nil, spaces)
	}
	return listings(resources, spaces, nil)
}
