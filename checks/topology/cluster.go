package topology

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Cluster is one side of a change: a Cluster object of either API version.
// Source: webhooks of Cluster API.
type Cluster struct {
	*model.Object
	ref      *model.ObjectRef
	topology model.Value
	version  written
	class    className
	entries  []*Entry
	// inherited are controller-owned annotations that the manifest lacks.
	inherited map[string]string
}

// className is a ClusterClass reference.
type className struct {
	namespace, name string
	at              model.Value
}

func (n className) String() string { return n.namespace + "/" + n.name }

func (n className) same(o className) bool { return n.namespace == o.namespace && n.name == o.name }

// newCluster reads a Cluster.
func newCluster(o *model.Object) *Cluster {
	t := o.Get("spec", "topology")
	c := &Cluster{Object: o, ref: o.Ref(), topology: t, version: readTopologyVersion(t.Get("version")), class: readClass(o, t)}
	workers := t.Get("workers")
	for _, lane := range lanes {
		for i, item := range workers.Get(lane.list).Items() {
			c.entries = append(c.entries, newEntry(lane.Lane, i, item))
		}
	}
	keepBack(c.entries)
	return c
}

// Ref names the Cluster in its findings, which share it.
func (c *Cluster) Ref() *model.ObjectRef { return c.ref }

// managed reports whether the Cluster has a topology at all.
func (c *Cluster) managed() bool { return c.topology.Exists() }

// ClassOf names the ClusterClass of a Cluster, "namespace/name"; empty without a
// topology.
func ClassOf(o *model.Object) string {
	if t := o.Get("spec", "topology"); t.Exists() {
		return readClass(o, t).String()
	}
	return ""
}

func readClass(o *model.Object, t model.Value) className {
	n := className{namespace: t.Get("classRef", "namespace").Text(), at: t.Get("classRef", "name")}
	if !t.Get("classRef").Present() {
		n.namespace, n.at = t.Get("classNamespace").Text(), t.Get("class")
	}
	if n.name = n.at.Text(); n.namespace == "" {
		n.namespace = o.Namespace
	}
	return n
}

// annotation returns the text of an annotation and whether it is there, be it
// written in the manifest or inherited.
func (c *Cluster) annotation(key string) (string, bool) {
	if text, ok := c.Annotation(key); ok {
		return text, true
	}
	text, ok := c.inherited[key]
	return text, ok
}

// inherit takes over the annotations that controllers own: applying a manifest
// without them does not remove them.
func (c *Cluster) inherit(old *Cluster) {
	c.inherited = map[string]string{}
	for key, v := range old.Get("metadata", "annotations").Fields() {
		if strings.HasPrefix(key, internalPrefix) || key == hooksAnnotation {
			c.inherited[key] = v.Text()
		}
	}
}

// pendingHook reports whether a lifecycle hook has not completed. Controllers do not
// trim the names of the list.
func (c *Cluster) pendingHook(name string) bool {
	list, _ := c.annotation(hooksAnnotation)
	return slices.Contains(strings.Split(list, ","), name)
}

// strings lists the values that rules read as strings and that no rule of its own
// judges.
func (c *Cluster) strings() []model.Value {
	out := make([]model.Value, 0, 3+len(readAnnotations)+5*len(c.entries))
	out = append(out, c.class.at, c.topology.Find("classRef", "namespace"), c.topology.Find("classNamespace"))
	for _, key := range readAnnotations {
		out = append(out, c.Find("metadata", "annotations", key))
	}
	for _, e := range c.entries {
		out = append(out, e.Find("name"), e.Find("class"))
		for _, key := range []string{deferAnnotation, holdAnnotation, skipPreflight} {
			out = append(out, e.annotation(key))
		}
	}
	return out
}
