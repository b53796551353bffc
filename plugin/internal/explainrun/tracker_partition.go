package explainrun

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// clusterKey identifies the objects that must be evaluated together:
//
//	Cluster fleet/shop             {"fleet", "shop"}
//	HostedCluster clusters/prod    {"clusters-prod", ""}, the namespace of its control plane
//
// Two HostedClusters can share that namespace, and then stay together.
type clusterKey struct{ namespace, name string }

// clusterPartition assigns the objects of a snapshot to their clusters, so that some clusters can be
// evaluated without the others. An object of no known cluster is part of every evaluation.
type clusterPartition struct {
	clusterIndex model.Clusters
	// known are the clusters of the snapshot, and byNamespace has them by the namespace of their pools.
	known       map[clusterKey]bool
	byNamespace map[string][]clusterKey
}

func partitionByCluster(snapshot *model.Snapshot) *clusterPartition {
	p := &clusterPartition{
		clusterIndex: model.FindClusters(snapshot),
		known:        map[clusterKey]bool{},
		byNamespace:  map[string][]clusterKey{},
	}
	for _, kind := range []model.GroupKind{nodepool.HostedClusterKind, model.NodePoolKind, model.ClusterKind} {
		for _, o := range snapshot.List(kind, "") {
			if kind == model.ClusterKind && pools.Hosted(o) {
				continue // HyperShift made this Cluster for a HostedCluster, which has the key.
			}
			if key := p.keyOf(o); !p.known[key] {
				p.known[key] = true
				p.byNamespace[o.Namespace] = append(p.byNamespace[o.Namespace], key)
			}
		}
	}
	return p
}

// keyOf returns the key of an object's cluster. It is zero for an object that clusters can share.
func (p *clusterPartition) keyOf(o *model.Object) clusterKey {
	keyIfControlPlaneNamespace := clusterKey{namespace: o.Namespace}
	switch kind := o.GroupKind(); {
	case kind == model.NodePoolKind:
		return clusterKey{namespace: live.ControlPlaneNamespace(o)}
	case kind == nodepool.HostedClusterKind:
		return clusterKey{namespace: hosted.ControlPlaneNamespace(o.Namespace, o.Name)}
	case p.known[keyIfControlPlaneNamespace]:
		return keyIfControlPlaneNamespace
	case kind == nodepool.SecretKind, strings.HasSuffix(kind.Kind, "Template"):
		return clusterKey{} // whatever its labels say, other clusters can use it
	}
	if belongsToNodePool(o) {
		return clusterKey{} // It is outside the known control-plane namespaces, so every evaluation gets it.
	}
	return clusterKey{o.Namespace, p.clusterIndex.Of(o)}
}

func belongsToNodePool(o *model.Object) bool {
	_, ok := nodepool.Owner(o)
	return ok
}

// belongsToOther reports whether an object belongs to a known cluster that is not selected.
func (p *clusterPartition) belongsToOther(o *model.Object, selected map[clusterKey]bool) bool {
	key := p.keyOf(o)
	return p.known[key] && !selected[key]
}

// canOmit reports whether an evaluation of the selected clusters can do without the object. It needs all
// Clusters and HostedClusters to assign the other objects.
func (p *clusterPartition) canOmit(o *model.Object, selected map[clusterKey]bool) bool {
	kind := o.GroupKind()
	return kind != model.ClusterKind && kind != nodepool.HostedClusterKind && p.belongsToOther(o, selected)
}

// batchObjects is about how many objects are evaluated at once.
const batchObjects = 12_000

func batches(whole *model.Snapshot) []*model.Snapshot {
	return divide(whole, 1+whole.Objects()/batchObjects)
}

// divide splits a snapshot by clusters. Each part also keeps the objects that clusters can share.
func divide(whole *model.Snapshot, parts int) []*model.Snapshot {
	if parts == 1 {
		return []*model.Snapshot{whole}
	}
	p := partitionByCluster(whole)
	keys := slices.SortedFunc(maps.Keys(p.known), func(a, b clusterKey) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.name, b.name))
	})
	out := make([]*model.Snapshot, parts)
	for part := range out {
		selected := map[clusterKey]bool{}
		for i := part; i < len(keys); i += parts {
			selected[keys[i]] = true
		}
		out[part] = whole.Without(func(o *model.Object) bool { return p.canOmit(o, selected) })
	}
	return out
}
