// Package desired carries manifests to where they are checked (a hook of a sync, for
// example) without what could be secret: no Secret, and short checksums in the place of
// scripts, files and credentials.
//
// This package is kept for compatibility. New programs should use package plugin.
package desired

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Reads reports whether a kind can be part of a desired state.
func Reads(gk model.GroupKind) bool {
	return rollout.Reads(gk) || gk.Group == nodepool.NodePoolKind.Group || gk == nodepool.ConfigMapKind
}

// Objects are those that a check of the manifests needs: of ConfigMaps the ones that
// NodePools name.
func Objects(s *model.Snapshot) []*model.Object {
	named := map[[2]string]bool{}
	for _, pool := range s.List(nodepool.NodePoolKind, "") {
		for _, ref := range slices.Concat(pool.Get("spec", "config").Items(), pool.Get("spec", "tuningConfig").Items()) {
			named[[2]string{pool.Namespace, ref.Get("name").Text()}] = true
		}
	}
	return slices.DeleteFunc(s.All(), func(o *model.Object) bool {
		return o.GroupKind() == nodepool.ConfigMapKind && !named[[2]string{o.Namespace, o.Name}]
	})
}

// annotationDomains are those whose annotations rules read.
var annotationDomains = []string{"cluster.x-k8s.io", "hypershift.openshift.io", "rollout-pin.dev"}

// Reduce returns a copy of an object as people write it, without what could be secret.
func Reduce(o *model.Object) *yaml.Node {
	out, meta := mapping(), mapping()
	set(out, "apiVersion", text(o.APIVersion))
	set(out, "kind", text(o.Kind))
	set(out, "metadata", meta)
	set(meta, "name", text(o.Name))
	if o.Namespace != "" {
		set(meta, "namespace", text(o.Namespace))
	}
	if labels := o.Get("metadata", "labels"); labels.IsMap() {
		set(meta, "labels", labels.Node())
	}
	if a := annotations(o); len(a.Content) > 0 {
		// Rules read these, so only a credential that shows itself is left out.
		part{Node: a, path: "metadata.annotations"}.each(func(p part) {
			if mask.Report(p.Value) != p.Value {
				p.leaveOut()
			}
		})
		set(meta, "annotations", a)
	}
	for _, field := range []string{"spec", "data"} {
		if v := o.Get(field); v.Present() {
			n := v.Node()
			part{Node: n, path: field, keys: []string{field}}.each(func(p part) {
				if p.private(o) {
					p.leaveOut()
				}
			})
			set(out, field, n)
		}
	}
	return out
}

func annotations(o *model.Object) *yaml.Node {
	out := mapping()
	for key, v := range o.Get("metadata", "annotations").Fields() {
		domain, _, _ := strings.Cut(key, "/")
		if slices.ContainsFunc(annotationDomains, func(d string) bool { return domain == d || strings.HasSuffix(domain, "."+d) }) {
			set(out, key, v.Node())
		}
	}
	return out
}

func mapping() *yaml.Node { return &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map"} }

func text(s string) *yaml.Node {
	n := &yaml.Node{}
	n.SetString(s)
	return n
}

func set(n *yaml.Node, key string, value *yaml.Node) {
	n.Content = append(n.Content, text(key), value)
}
