package gate

import (
	"slices"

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
	case r.IsInTopology():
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

// clusterOf returns the cluster by which a permission may select a pool.
func (in *Input) clusterOf(r rollout.Rollout, before poolBefore) model.PoolCluster {
	switch {
	case before.manifest == nil:
		return model.PoolCluster{}
	case r.IsInTopology():
		return model.PoolCluster{IsUncertain: usesDefault(before.manifest, before.manifest.Get("metadata", "name"))}
	case in.poolsOfSeveralClusters(before.state)[before.manifest.Reference()]:
		return uncertainCluster(r.Kind, r.Namespace)
	}
	return before.cluster(r)
}

// poolsOfSeveralClusters finds the names whose definitions belong to different clusters. They share one verdict.
func (in *Input) poolsOfSeveralClusters(s OldState) map[model.Reference]bool {
	if found, isCached := in.namesakes[s.Base]; isCached {
		return found
	}
	definitions := s.Base.Copies()
	for _, removed := range s.Removed() {
		ref := removed.Reference()
		definitions[ref] = append(definitions[ref], removed)
		if remaining := s.Base.Find(ref); remaining != nil {
			definitions[ref] = append(definitions[ref], remaining)
		}
	}

	found := map[model.Reference]bool{}
	for ref, copies := range definitions {
		first := ClusterNamedBy(copies[0])
		found[ref] = slices.ContainsFunc(copies, func(o *model.Object) bool { return ClusterNamedBy(o) != first })
	}
	if in.namesakes == nil {
		in.namesakes = map[*model.Snapshot]map[model.Reference]bool{}
	}
	in.namesakes[s.Base] = found
	return found
}

// usesDefault reports whether a field has the default of a variable, which a source outside the input may replace.
func usesDefault(o *model.Object, field model.Value) bool {
	return slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return p.Use == model.DefaultUsed && p.Field == field.Path() })
}

// cluster returns the cluster of a pool outside a topology.
func (p poolBefore) cluster(r rollout.Rollout) model.PoolCluster {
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
	if usesDefault(owner, owner.Get("metadata", "name")) {
		return uncertainCluster(r.Kind, r.Namespace)
	}
	found := poolCluster(r.Kind, r.Namespace, owner.Name)
	found.Manifest = owner
	return found
}

// ClusterNamedBy returns the cluster that the manifest of a pool names, without that cluster's own manifest.
func ClusterNamedBy(pool *model.Object) model.PoolCluster {
	name := pool.Get("spec", "clusterName")
	if name.Text() == "" {
		name = pool.Get("metadata", "labels", wellknown.ClusterNameLabel)
	}
	if usesDefault(pool, name) {
		return uncertainCluster(pool.Kind, pool.Namespace)
	}
	return poolCluster(pool.Kind, pool.Namespace, name.Text())
}

func poolCluster(poolKind, namespace, name string) model.PoolCluster {
	if name == "" {
		return model.PoolCluster{}
	}
	return model.PoolCluster{ObjectRef: model.ObjectRef{Kind: clusterReference(poolKind, namespace, name).Kind, Namespace: namespace, Name: name}}
}

// uncertainCluster has no name, so that only a permission for every cluster selects it.
func uncertainCluster(poolKind, namespace string) model.PoolCluster {
	return model.PoolCluster{ObjectRef: model.ObjectRef{Kind: clusterReference(poolKind, namespace, "").Kind, Namespace: namespace}, IsUncertain: true}
}

func clusterReference(poolKind, namespace, name string) model.Reference {
	kind := model.ClusterKind
	if poolKind == model.NodePoolKind.Kind {
		kind = model.GroupKind{Group: wellknown.HyperShiftGroup, Kind: "HostedCluster"}
	}
	return model.Reference{GroupKind: kind, Namespace: namespace, Name: name}
}
