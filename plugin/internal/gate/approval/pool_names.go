package approval

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// isTopologyEntry reports whether a pool is an entry of a Cluster's topology. The verdict of such a pool
// has no API group, but neither has that of a NodePool, Cluster or Namespace.
func isTopologyEntry(pool rollout.Rollout) bool {
	return pool.Group == "" && pool.Kind != model.NodePoolKind.Kind && pool.Kind != model.ClusterKind.Kind && pool.Kind != "Namespace"
}

// definitionOf names the object in which a pool is written.
func definitionOf(pool rollout.Rollout) model.Reference {
	switch {
	case pool.Kind == model.NodePoolKind.Kind:
		return model.Reference{GroupKind: model.NodePoolKind, Namespace: pool.Namespace, Name: pool.Name}
	case pool.Group == "":
		return clusterOf(pool)
	}
	return model.Reference{GroupKind: model.GroupKind{Group: pool.Group, Kind: pool.Kind}, Namespace: pool.Namespace, Name: pool.Name}
}

func clusterOf(pool rollout.Rollout) model.Reference {
	return model.Reference{GroupKind: model.ClusterKind, Namespace: pool.Namespace, Name: pool.Cluster}
}

// poolID returns an ID that is the same with and without access to the cluster. So it omits generated
// names, and the kind of a topology's control plane, which only the class knows.
func poolID(r rollout.Rollout) string {
	switch {
	case !isTopologyEntry(r):
		return r.Kind + "/" + r.Namespace + "/" + cmp.Or(r.Name, r.Cluster)
	case r.Pool == "":
		return "ControlPlane/" + r.Namespace + "/" + r.Cluster
	}
	return r.Kind + "/" + r.Namespace + "/" + r.Cluster + "/" + r.Pool
}
