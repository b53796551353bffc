package model

import (
	"cmp"
	"slices"
)

// Reference names an object.
type Reference struct {
	GroupKind
	Namespace, Name string
}

// Reference is the name of the object among all.
func (o *Object) Reference() Reference { return Reference{o.GroupKind(), o.Namespace, o.Name} }

// Reference is the identity of the object, in whatever version.
func (a *ObjectRef) Reference() Reference {
	return Reference{GroupKind{GroupOf(a.APIVersion), a.Kind}, a.Namespace, a.Name}
}

// ClassOf names the ClusterClass of a Cluster, in either API version; its Name is empty
// when there is none.
func ClassOf(cluster *Object) Reference {
	topology := cluster.Get("spec", "topology")
	ref := topology.Get("classRef")
	return Reference{
		GroupKind{Group: "cluster.x-k8s.io", Kind: "ClusterClass"},
		cmp.Or(ref.Get("namespace").Text(), topology.Get("classNamespace").Text(), cluster.Namespace),
		cmp.Or(ref.Get("name").Text(), topology.Get("class").Text()),
	}
}

// RefKind reads the kind of a reference between objects of Cluster API, in either API
// version.
func RefKind(ref Value) GroupKind {
	return GroupKind{Group: cmp.Or(ref.Get("apiGroup").Text(), GroupOf(ref.Get("apiVersion").Text())), Kind: ref.Get("kind").Text()}
}

var clusterKind = GroupKind{Group: "cluster.x-k8s.io", Kind: "Cluster"}

// Clusters tells which Cluster of Cluster API an object belongs to.
type Clusters struct {
	planes map[Reference]string
	kinds  map[GroupKind]bool
}

// FindClusters looks for Clusters; what the last snapshot says counts.
func FindClusters(snapshots ...*Snapshot) Clusters {
	c := Clusters{planes: map[Reference]string{}, kinds: map[GroupKind]bool{}}
	for _, s := range snapshots {
		for _, o := range s.List(clusterKind, "") {
			ref := o.Get("spec", "controlPlaneRef")
			c.planes[Reference{RefKind(ref), o.Namespace, ref.Get("name").Text()}] = o.Name
			c.kinds[RefKind(ref)] = true
		}
	}
	return c
}

// Of names the Cluster of an object: the one that has it as control plane, or the one
// that the object names; "" when there is neither.
func (c Clusters) Of(o *Object) string {
	if o.GroupKind() == clusterKind {
		return o.Name
	}
	label, _ := o.Label("cluster.x-k8s.io/cluster-name")
	return cmp.Or(c.planes[o.Reference()], o.Get("spec", "clusterName").Text(), label)
}

// Controls reports whether a Cluster has a control plane of the kind.
func (c Clusters) Controls(gk GroupKind) bool { return gk.Kind != "" && c.kinds[gk] }

// Registered reports whether an extension of Cluster API handles a hook, as far as the
// snapshot shows.
func (s *Snapshot) Registered(hook string) bool {
	return slices.ContainsFunc(s.List(GroupKind{Group: "runtime.cluster.x-k8s.io", Kind: "ExtensionConfig"}, ""), func(o *Object) bool {
		return slices.ContainsFunc(o.Get("status", "handlers").Items(), func(h Value) bool {
			return h.Get("requestHook", "hook").Text() == hook
		})
	})
}
