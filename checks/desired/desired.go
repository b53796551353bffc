// Package desired prepares manifests to be stored where they are checked later, such as for a sync
// hook. It leaves out Secrets, and replaces scripts, files and credentials by short checksums.
package desired

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Reads reports whether a kind can be part of a desired state.
func Reads(gk model.GroupKind) bool {
	return rollout.Reads(gk) || gk.Group == model.NodePoolKind.Group || gk == nodepool.ConfigMapKind
}

// Objects returns the objects of s, without the ConfigMaps that no NodePool references.
func Objects(s *model.Snapshot) []*model.Object {
	referenced := map[[2]string]bool{}
	for _, pool := range s.List(model.NodePoolKind, "") {
		for _, ref := range slices.Concat(pool.Get("spec", "config").Items(), pool.Get("spec", "tuningConfig").Items()) {
			referenced[[2]string{pool.Namespace, ref.Get("name").Text()}] = true
		}
	}
	return slices.DeleteFunc(s.All(), func(o *model.Object) bool {
		return o.GroupKind() == nodepool.ConfigMapKind && !referenced[[2]string{o.Namespace, o.Name}]
	})
}

// annotationDomains are those whose annotations rules read.
var annotationDomains = []string{wellknown.ClusterAPIGroup, wellknown.HyperShiftGroup, "rollout-pin.dev"}

// Reduce returns a copy of an object without status and server fields, in which values that may be
// secret are replaced by checksums.
func Reduce(o *model.Object) *yaml.Node {
	out := mapping()
	meta := mapping()
	appendField(out, "apiVersion", stringNode(o.APIVersion))
	appendField(out, "kind", stringNode(o.Kind))
	appendField(out, "metadata", meta)
	appendField(meta, "name", stringNode(o.Name))
	if o.Namespace != "" {
		appendField(meta, "namespace", stringNode(o.Namespace))
	}
	if labels := o.Get("metadata", "labels"); labels.IsMap() {
		appendField(meta, "labels", labels.Node())
	}

	if a := relevantAnnotations(o); len(a.Content) > 0 {
		// Rules read these annotations, so only values that look like credentials are replaced.
		pathNode{Node: a, path: "metadata.annotations"}.forEachScalar(func(p pathNode) {
			if mask.Report(p.Value) != p.Value {
				p.replaceWithChecksum()
			}
		})
		appendField(meta, "annotations", a)
	}

	for _, field := range []string{"spec", "data"} {
		if v := o.Get(field); v.Present() {
			n := v.Node()
			pathNode{Node: n, path: field, keys: []string{field}}.forEachScalar(func(p pathNode) {
				if p.isPrivate(o) {
					p.replaceWithChecksum()
				}
			})
			appendField(out, field, n)
		}
	}
	format.HideKeys(out) // This comes last, because a checksum covers the original path.
	return out
}

func relevantAnnotations(o *model.Object) *yaml.Node {
	out := mapping()
	for key, v := range o.Get("metadata", "annotations").Fields() {
		domain, _, _ := strings.Cut(key, "/")
		if slices.ContainsFunc(annotationDomains, func(d string) bool { return domain == d || strings.HasSuffix(domain, "."+d) }) {
			appendField(out, key, v.Node())
		}
	}
	return out
}

func mapping() *yaml.Node { return &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map"} }

func stringNode(s string) *yaml.Node {
	n := &yaml.Node{}
	n.SetString(s)
	return n
}

func appendField(n *yaml.Node, key string, value *yaml.Node) {
	n.Content = append(n.Content, stringNode(key), value)
}
