package crd

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Unstructured converts an object for Kubernetes' libraries, without its status. ok is
// false for what JSON cannot hold; other rules report that.
func Unstructured(o *model.Object) (data map[string]any, ok bool) {
	plain, err := poolspec.Plain(o.Value)
	if data, ok = plain.(map[string]any); err != nil || !ok {
		return nil, false
	}
	delete(data, "status")
	data["apiVersion"], data["kind"] = o.APIVersion, o.Kind // items of a list omit them
	return data, true
}

// WithSpec returns a copy of the object with another spec. What stays keeps its position
// and spelling; what is new gets the position of its parent.
func WithSpec(o *model.Object, spec any) *model.Object {
	root := o.Node()
	for i := 0; i < len(root.Content); i += 2 {
		if root.Content[i].Value == "spec" {
			root.Content[i+1] = rewrite(root.Content[i+1], o.Find("spec"), spec)
		}
	}
	out := *o
	out.Value = model.NewValue(root)
	return &out
}

// rewrite makes a node for data. n and v are what was written there.
func rewrite(n *yaml.Node, v model.Value, data any) *yaml.Node {
	out := &yaml.Node{Kind: yaml.ScalarNode, Line: n.Line, Column: n.Column}
	switch data := data.(type) {
	case map[string]any:
		out.Kind = yaml.MappingNode
		for i := 0; v.IsMap() && i < len(n.Content); i += 2 {
			key := n.Content[i]
			if field, ok := data[key.Value]; ok {
				out.Content = append(out.Content, key, rewrite(n.Content[i+1], v.Find(key.Value), field))
			}
		}
		for _, key := range slices.Sorted(maps.Keys(data)) {
			if !v.Find(key).Present() {
				out.Content = append(out.Content, rewrite(n, model.Value{}, key), rewrite(n, model.Value{}, data[key]))
			}
		}
		return out
	case []any:
		out.Kind = yaml.SequenceNode
		items := v.Items()
		for i, item := range data {
			if i < len(items) {
				out.Content = append(out.Content, rewrite(n.Content[i], items[i], item))
			} else {
				out.Content = append(out.Content, rewrite(n, model.Value{}, item))
			}
		}
		return out
	case string:
		out.Value, out.Style = data, yaml.DoubleQuotedStyle
	case nil:
		out.Value = "null"
	default:
		out.Value = fmt.Sprint(data)
	}
	if was, err := poolspec.Plain(v); err == nil && v.IsScalar() && was == data {
		return n
	}
	return out
}

// Equal compares two values, ignoring style and the order of keys. Null equals absent.
func Equal(a, b model.Value) bool {
	switch {
	case !a.Exists() || !b.Exists():
		return a.Exists() == b.Exists()
	case a.IsList() && b.IsList():
		return slices.EqualFunc(a.Items(), b.Items(), Equal)
	case !a.IsMap() || !b.IsMap():
		if a.Tag() == b.Tag() && a.Text() == b.Text() {
			return true
		}
		x, errX := poolspec.Plain(a)
		y, errY := poolspec.Plain(b)
		return a.IsScalar() && b.IsScalar() && errX == nil && errY == nil && x == y
	}
	for key, field := range a.Fields() {
		if !Equal(field, b.Find(key)) {
			return false
		}
	}
	for key, field := range b.Fields() {
		if field.Exists() && !a.Find(key).Exists() {
			return false
		}
	}
	return true
}

// Opaque reports whether a field, or anything in it, has a value that is not known yet.
func Opaque(o *model.Object, path string) bool {
	if o == nil {
		return false
	}
	return anyScalar(o.Follow(path), poolspec.OpaqueText) || slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool {
		return (p.Use == model.Named || p.Use == model.Dropped) && within(p.Field, path)
	})
}

func within(path, parent string) bool {
	rest, ok := strings.CutPrefix(path, parent)
	return ok && (parent == "" || rest == "" || rest[0] == '.' || rest[0] == '[')
}

func anyScalar(v model.Value, match func(string) bool) bool {
	for _, field := range v.Fields() {
		if anyScalar(field, match) {
			return true
		}
	}
	return v.IsScalar() && match(v.Text()) || slices.ContainsFunc(v.Items(), func(item model.Value) bool { return anyScalar(item, match) })
}
