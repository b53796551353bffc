package gate

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// A permission that names a Cluster or HostedCluster covers that cluster's pools. The base decides which pools those
// are, so that a change cannot get the permission by moving a pool.

// OldState is one management cluster before the change.
type OldState struct {
	Base *model.Snapshot
	// Removed returns the objects that the change deletes, which Base omits.
	Removed func() []*model.Object
}

// poolBefore is the old manifest of a pool outside a topology, or that of the Cluster for any other pool.
type poolBefore struct {
	// manifest is nil if no management cluster had the pool.
	manifest *model.Object
	state    OldState
}

func (in *Input) poolBefore(r rollout.Rollout) poolBefore {
	states := []OldState{{Base: in.Base, Removed: func() []*model.Object { return in.Removed }}}
	if in.OldStates != nil {
		states = in.OldStates(r)
	}
	definition := model.Reference{GroupKind: model.GroupKind{Group: r.Group, Kind: r.Kind}, Namespace: r.Namespace, Name: r.Name}
	switch {
	case isInTopology(r):
		definition = clusterReference(r.Kind, r.Namespace, r.Cluster)
	case r.Kind == model.NodePoolKind.Kind:
		definition.GroupKind = model.NodePoolKind
	}
	for _, state := range states {
		if o := state.find(definition); o != nil {
			return poolBefore{manifest: o, state: state}
		}
	}
	return poolBefore{}
}

func (s OldState) find(ref model.Reference) *model.Object {
	if o := s.Base.Find(ref); o != nil {
		return o
	}
	for _, o := range s.Removed() {
		if o.Reference() == ref {
			return o
		}
	}
	return nil
}

// cluster returns the cluster of a pool outside a topology.
func (p poolBefore) cluster(r rollout.Rollout) model.PoolCluster {
	if p.manifest == nil {
		return model.PoolCluster{}
	}
	if !r.IsControlPlane() {
		found := ClusterNamedBy(p.manifest)
		found.Manifest = p.state.find(clusterReference(r.Kind, r.Namespace, found.Name))
		return found
	}

	// A control plane need not name its Cluster, so that must refer to it.
	owner := p.state.find(clusterReference(r.Kind, r.Namespace, r.Cluster))
	if owner == nil {
		return model.PoolCluster{}
	}
	if ref := owner.Get("spec", "controlPlaneRef"); ref.Get("kind").Text() != r.Kind || ref.Get("name").Text() != r.Name {
		return model.PoolCluster{}
	}
	found := poolCluster(r.Kind, r.Namespace, owner.Name)
	found.Manifest = owner
	return found
}

// ClusterNamedBy returns the cluster that the manifest of a pool names, without that cluster's own manifest.
func ClusterNamedBy(pool *model.Object) model.PoolCluster {
	label, _ := pool.Label(wellknown.ClusterNameLabel)
	return poolCluster(pool.Kind, pool.Namespace, cmp.Or(pool.Get("spec", "clusterName").Text(), label))
}

func poolCluster(poolKind, namespace, name string) model.PoolCluster {
	if name == "" {
		return model.PoolCluster{}
	}
	return model.PoolCluster{ObjectRef: model.ObjectRef{Kind: clusterReference(poolKind, namespace, name).Kind, Namespace: namespace, Name: name}}
}

func clusterReference(poolKind, namespace, name string) model.Reference {
	kind := model.ClusterKind
	if poolKind == model.NodePoolKind.Kind {
		kind = model.GroupKind{Group: wellknown.HyperShiftGroup, Kind: "HostedCluster"}
	}
	return model.Reference{GroupKind: kind, Namespace: namespace, Name: name}
}
