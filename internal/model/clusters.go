package model

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Reference identifies an object, regardless of its API version.
type Reference struct {
	GroupKind
	Namespace, Name string
}

// Reference returns the identity of the object.
func (o *Object) Reference() Reference { return Reference{o.GroupKind(), o.Namespace, o.Name} }

// Reference returns the identity of the object, without its API version.
func (a *ObjectRef) Reference() Reference {
	return Reference{GroupKind{GroupOf(a.APIVersion), a.Kind}, a.Namespace, a.Name}
}

// ClassOf returns the ClusterClass that a v1beta1 or v1beta2 Cluster refers to. Its Name is empty if
// the Cluster has no class.
func ClassOf(cluster *Object) Reference {
	topology := cluster.Get("spec", "topology")
	ref := topology.Get("classRef")
	return Reference{
		ClusterClassKind,
		cmp.Or(ref.Get("namespace").Text(), topology.Get("classNamespace").Text(), cluster.Namespace),
		cmp.Or(ref.Get("name").Text(), topology.Get("class").Text()),
	}
}

// RefKind returns the kind in a Cluster API object reference, which has an apiVersion in v1beta1 and an
// apiGroup in v1beta2.
func RefKind(ref Value) GroupKind {
	return GroupKind{Group: cmp.Or(ref.Get("apiGroup").Text(), GroupOf(ref.Get("apiVersion").Text())), Kind: ref.Get("kind").Text()}
}

// Clusters finds the Cluster API Cluster that an object belongs to.
type Clusters struct {
	clusterByControlPlane map[Reference]string
	controlPlaneKinds     map[GroupKind]bool
}

// FindClusters indexes the Clusters of the snapshots. A later snapshot overrides an earlier one.
func FindClusters(snapshots ...*Snapshot) Clusters {
	c := Clusters{clusterByControlPlane: map[Reference]string{}, controlPlaneKinds: map[GroupKind]bool{}}
	for _, s := range snapshots {
		for _, o := range s.List(ClusterKind, "") {
			ref := o.Get("spec", "controlPlaneRef")
			c.clusterByControlPlane[Reference{RefKind(ref), o.Namespace, ref.Get("name").Text()}] = o.Name
			c.controlPlaneKinds[RefKind(ref)] = true
		}
	}
	return c
}

// Of returns the name of the object's Cluster, or "". That is the Cluster whose control plane the
// object is, or else the Cluster in its spec.clusterName or its label.
func (c Clusters) Of(o *Object) string {
	if o.GroupKind() == ClusterKind {
		return o.Name
	}
	label, _ := o.Label(wellknown.ClusterNameLabel)
	return cmp.Or(c.clusterByControlPlane[o.Reference()], o.Get("spec", "clusterName").Text(), label)
}

// Controls reports whether any Cluster has a control plane of the kind.
func (c Clusters) Controls(gk GroupKind) bool { return gk.Kind != "" && c.controlPlaneKinds[gk] }

// Registered reports whether an ExtensionConfig in the snapshot has a handler for the runtime hook.
func (s *Snapshot) Registered(hook string) bool {
	return slices.ContainsFunc(s.List(GroupKind{Group: wellknown.RuntimeGroup, Kind: "ExtensionConfig"}, ""), func(o *Object) bool {
		return slices.ContainsFunc(o.Get("status", "handlers").Items(), func(h Value) bool {
			return h.Get("requestHook", "hook").Text() == hook
		})
	})
}
