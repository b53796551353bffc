package verdict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Key identifies the pool of a verdict. A pool in a topology is identified by its Cluster and entry,
// since its object's name is known only from a cluster.
type Key struct{ kind, namespace, cluster, name string }

// KeyOf is equal for two verdicts about one pool.
func KeyOf(r *rollout.Rollout) Key {
	if r.Group == "" && r.Kind != manifest.NodePool.Kind {
		return Key{r.Kind, r.Namespace, r.Cluster, r.Pool}
	}
	return Key{r.Kind, r.Namespace, "", r.Name}
}

// DefinitionOf names the object in which a pool is written.
func DefinitionOf(r *rollout.Rollout) model.Reference {
	switch {
	case r.Kind == manifest.NodePool.Kind:
		return model.Reference{GroupKind: manifest.NodePool, Namespace: r.Namespace, Name: r.Name}
	case r.Group == "":
		return ClusterOf(r)
	}
	return model.Reference{GroupKind: model.GroupKind{Group: r.Group, Kind: r.Kind}, Namespace: r.Namespace, Name: r.Name}
}

// NodePoolOf names the NodePool that a verdict is about.
func NodePoolOf(n predict.Change) model.Reference {
	return model.Reference{GroupKind: manifest.NodePool, Namespace: n.Namespace, Name: n.Name}
}

// ClusterOf names the Cluster or HostedCluster of a pool.
func ClusterOf(r *rollout.Rollout) model.Reference {
	if r.Kind == manifest.NodePool.Kind {
		return model.Reference{GroupKind: manifest.HostedCluster, Namespace: r.Namespace, Name: r.Cluster}
	}
	return model.Reference{GroupKind: manifest.Cluster, Namespace: r.Namespace, Name: r.Cluster}
}
