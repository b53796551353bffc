package verdict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Key identifies the pool of a verdict. A pool in a topology is identified by its Cluster and entry,
// since its object's name is known only from a cluster.
type Key struct{ kind, namespace, cluster, name string }

// KeyOf is equal for two verdicts about one pool.
func KeyOf(r *rollout.Rollout) Key {
	if r.IsInTopology() {
		return Key{r.Kind, r.Namespace, r.Cluster, r.Pool}
	}
	return Key{r.Kind, r.Namespace, "", r.Name}
}

// DefinitionOf names the object in which a pool is written.
func DefinitionOf(r *rollout.Rollout) model.Reference {
	switch {
	case r.Kind == model.NodePoolKind.Kind:
		return model.Reference{GroupKind: model.NodePoolKind, Namespace: r.Namespace, Name: r.Name}
	case r.IsInTopology():
		return ClusterOf(r)
	}
	return model.Reference{GroupKind: model.GroupKind{Group: r.Group, Kind: r.Kind}, Namespace: r.Namespace, Name: r.Name}
}

// NodePoolOf names the NodePool that a verdict is about.
func NodePoolOf(n predict.Change) model.Reference {
	return model.Reference{GroupKind: model.NodePoolKind, Namespace: n.Namespace, Name: n.Name}
}

// ClusterOf names the Cluster or HostedCluster of a pool.
func ClusterOf(r *rollout.Rollout) model.Reference {
	if r.Kind == model.NodePoolKind.Kind || r.Kind == manifest.HostedCluster.Kind {
		return model.Reference{GroupKind: manifest.HostedCluster, Namespace: r.Namespace, Name: r.Cluster}
	}
	return model.Reference{GroupKind: model.ClusterKind, Namespace: r.Namespace, Name: r.Cluster}
}

// IsClusterWithoutMachines reports whether a verdict is about a deleted cluster itself, while any machines
// are counted in the verdicts of its pools.
func IsClusterWithoutMachines(r rollout.Rollout) bool {
	return r.IsCluster() && r.Machines != nil && *r.Machines == 0
}

// Title names a pool in a sentence: by its object, or by its entry in a Cluster's topology.
func Title(r *rollout.Rollout) string {
	switch {
	case r.Kind == model.ClusterKind.Kind:
		return wording.Object(r.Kind, r.Namespace, r.Owner())
	case r.IsInTopology():
		return wording.TopologyPool(r.Subject(), r.Namespace, r.Cluster)
	}
	return wording.Object(r.Kind, r.Namespace, r.Name)
}

// ShortName names a pool in a list: as NAMESPACE/NAME, or as CLUSTER/ENTRY if it is in a topology.
// The approve command accepts both.
func ShortName(r *rollout.Rollout) string {
	if r.IsInTopology() {
		return wording.Pool(r.Owner(), r.Label())
	}
	return r.Namespace + "/" + r.Name
}
