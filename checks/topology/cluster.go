package topology

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Cluster is the old or the new Cluster object of a change, in either API version.
type Cluster struct {
	*model.Object
	ref      *model.ObjectRef
	topology model.Value
	version  versionField
	class    className
	entries  []*Entry
	// controllerAnnotations are the old Cluster's annotations that controllers own.
	controllerAnnotations map[string]string
}

// className is a ClusterClass reference.
type className struct {
	namespace, name string
	field           model.Value
}

func (n className) String() string { return n.namespace + "/" + n.name }

func (n className) same(o className) bool { return n.namespace == o.namespace && n.name == o.name }

func newCluster(o *model.Object) *Cluster {
	topology := o.Get("spec", "topology")
	c := &Cluster{Object: o, ref: o.Ref(), topology: topology, version: readTopologyVersion(topology.Get("version")), class: readClass(o, topology)}
	workers := topology.Get("workers")
	for _, kind := range workerKinds {
		for i, item := range workers.Get(kind.listField).Items() {
			c.entries = append(c.entries, newEntry(kind.Lane, i, item))
		}
	}
	markHeldEntries(c.entries)
	return c
}

// Ref returns the reference that all findings about the Cluster share.
func (c *Cluster) Ref() *model.ObjectRef { return c.ref }

func (c *Cluster) hasTopology() bool { return c.topology.Exists() }

// ClassOf names the ClusterClass of a Cluster, "namespace/name"; empty without a topology.
func ClassOf(o *model.Object) string {
	if t := o.Get("spec", "topology"); t.Exists() {
		return readClass(o, t).String()
	}
	return ""
}

// readClass reads the class reference of a topology in v1beta2 or v1beta1.
func readClass(o *model.Object, topology model.Value) className {
	n := className{namespace: topology.Get("classRef", "namespace").Text(), field: topology.Get("classRef", "name")}
	if !topology.Get("classRef").Present() {
		n.namespace = topology.Get("classNamespace").Text()
		n.field = topology.Get("class")
	}
	n.name = n.field.Text()
	n.namespace = cmp.Or(n.namespace, o.Namespace)
	return n
}

// annotation returns an annotation from the manifest, or else one that a controller wrote.
func (c *Cluster) annotation(key string) (string, bool) {
	if text, ok := c.Annotation(key); ok {
		return text, true
	}
	text, ok := c.controllerAnnotations[key]
	return text, ok
}

// inheritControllerAnnotations keeps the annotations that applying a manifest without them does not remove.
func (c *Cluster) inheritControllerAnnotations(old *Cluster) {
	c.controllerAnnotations = map[string]string{}
	for key, v := range old.Get("metadata", "annotations").Fields() {
		if strings.HasPrefix(key, internalPrefix) || key == hooksAnnotation {
			c.controllerAnnotations[key] = v.Text()
		}
	}
}

// isHookPending reports whether a lifecycle hook has not completed. Like the controllers, it does not
// trim spaces in the list.
func (c *Cluster) isHookPending(name string) bool {
	list, _ := c.annotation(hooksAnnotation)
	return slices.Contains(strings.Split(list, ","), name)
}

// stringFields lists the values that must be YAML strings and have no syntax rule of their own.
func (c *Cluster) stringFields() []model.Value {
	// The capacity counts the fields of the class, the annotations, and five fields for each entry.
	out := make([]model.Value, 0, 3+len(relevantAnnotations)+5*len(c.entries))
	out = append(out, c.class.field, c.topology.Find("classRef", "namespace"), c.topology.Find("classNamespace"))
	for _, key := range relevantAnnotations {
		out = append(out, c.Find("metadata", "annotations", key))
	}
	for _, e := range c.entries {
		out = append(out, e.Find("name"), e.Find("class"))
		for _, key := range []string{wellknown.DeferUpgradeAnnotation, wellknown.HoldUpgradeSequenceAnnotation, wellknown.SkipPreflightChecksAnnotation} {
			out = append(out, e.annotation(key))
		}
	}
	return out
}
