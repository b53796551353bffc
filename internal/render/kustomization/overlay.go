package kustomization

import (
	"cmp"
	"path"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Overlay is a kustomization to which a controller adds fields.
type Overlay struct {
	// Base is the kustomization of the folder, if it has one.
	Base model.Value
	// Root is nil until something is added.
	Root *yaml.Node
}

// Set sets a field, or removes it if value is nil.
func (o *Overlay) Set(value *yaml.Node, keys ...string) {
	if o.Root == nil {
		o.Root = cmp.Or(o.Base.Node(), &yaml.Node{Kind: yaml.MappingNode})
	}
	manifest.SetAt(o.Root, keys, value)
}

// SetList sets a field to a list.
func (o *Overlay) SetList(field string, items []*yaml.Node) { o.Set(sequence(items), field) }

// Replace sets a field to a text, unless that is empty.
func (o *Overlay) Replace(field string, v model.Value) {
	if v.Text() != "" {
		o.Set(manifest.StringNode(v.Text()), field)
	}
}

// Extend appends to a list of the base.
func (o *Overlay) Extend(field string, items []*yaml.Node) {
	if len(items) > 0 {
		o.Set(sequence(append(nodes(o.Base.Get(field).Items()), items...)), field)
	}
}

// MergeImages merges image overrides into the entries of the same name.
func (o *Overlay) MergeImages(overrides []model.Value) {
	existing := o.Base.Get("images").Items()
	merged := nodes(existing)
	for _, image := range overrides {
		i := slices.IndexFunc(existing, func(v model.Value) bool { return v.Get("name").Text() == image.Get("name").Text() })
		if i < 0 {
			existing, merged = append(existing, image), append(merged, image.Node())
			continue
		}
		// newTag and digest are replaced together: an override that sets only one removes the other.
		for _, fields := range [][]string{{"newName"}, {"newTag", "digest"}} {
			if !slices.ContainsFunc(fields, func(f string) bool { return image.Get(f).Text() != "" }) {
				continue
			}
			for _, field := range fields {
				manifest.SetAt(merged[i], []string{field}, image.Get(field).Node())
			}
		}
	}
	if len(overrides) > 0 {
		o.Set(sequence(merged), "images")
	}
}

// AddCommonFields adds the fields that Flux and Argo CD have under the same names.
func (o *Overlay) AddCommonFields(from model.Value, t *revision.Tree, dir string) {
	o.Replace("namePrefix", from.Find("namePrefix"))
	o.Replace("nameSuffix", from.Find("nameSuffix"))
	o.Extend("patches", nodes(from.Find("patches").Items()))
	o.Extend("components", lists.FilterMap(manifest.StringItems(from.Find("components")), func(name string) (*yaml.Node, bool) {
		return manifest.StringNode(name), !poolspec.IsTrue(from.Find("ignoreMissingComponents")) || t.Exists(path.Join(dir, name))
	}))
}

// Value is the result. It is not present if nothing was added.
func (o *Overlay) Value() model.Value { return model.NewValue(o.Root) }

func nodes(values []model.Value) []*yaml.Node { return lists.Map(values, model.Value.Node) }

func sequence(items []*yaml.Node) *yaml.Node {
	return &yaml.Node{Kind: yaml.SequenceNode, Content: items}
}

// Node is the result as YAML, nil if nothing was added.
func (o *Overlay) Node() *yaml.Node { return o.Root }
