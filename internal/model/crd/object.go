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

// Unstructured converts an object for Kubernetes' libraries, without its status. ok is false if JSON
// cannot hold the object, which other rules report.
func Unstructured(o *model.Object) (data map[string]any, ok bool) {
	plain, err := poolspec.Decode(o.Value)
	if data, ok = plain.(map[string]any); err != nil || !ok {
		return nil, false
	}
	delete(data, "status")

	// The items of a list omit these fields.
	data["apiVersion"] = o.APIVersion
	data["kind"] = o.Kind
	return data, true
}

// WithSpec returns a copy of the object with another spec. Unchanged values keep their position and
// spelling, and new values get the position of their parent.
func WithSpec(o *model.Object, spec any) *model.Object {
	root := o.Node()
	for i := 0; i < len(root.Content); i += 2 {
		if root.Content[i].Value == "spec" {
			root.Content[i+1] = nodeFor(root.Content[i+1], o.Find("spec"), spec)
		}
	}
	out := *o
	out.Value = model.NewValue(root)
	return &out
}

// nodeFor builds the YAML node for data. oldNode and oldValue are what the manifest has at that path;
// for a new field they are its parent's node and an absent value.
func nodeFor(oldNode *yaml.Node, oldValue model.Value, data any) *yaml.Node {
	out := &yaml.Node{Kind: yaml.ScalarNode, Line: oldNode.Line, Column: oldNode.Column}
	switch data := data.(type) {
	case map[string]any:
		out.Kind = yaml.MappingNode
		for i := 0; oldValue.IsMap() && i < len(oldNode.Content); i += 2 {
			key := oldNode.Content[i]
			if field, ok := data[key.Value]; ok {
				out.Content = append(out.Content, key, nodeFor(oldNode.Content[i+1], oldValue.Find(key.Value), field))
			}
		}
		for _, key := range slices.Sorted(maps.Keys(data)) {
			if !oldValue.Find(key).Present() {
				out.Content = append(out.Content, nodeFor(oldNode, model.Value{}, key), nodeFor(oldNode, model.Value{}, data[key]))
			}
		}
		return out
	case []any:
		out.Kind = yaml.SequenceNode
		items := oldValue.Items()
		for i, item := range data {
			if i < len(items) {
				out.Content = append(out.Content, nodeFor(oldNode.Content[i], items[i], item))
			} else {
				out.Content = append(out.Content, nodeFor(oldNode, model.Value{}, item))
			}
		}
		return out
	case string:
		out.Value = data
		out.Style = yaml.DoubleQuotedStyle
	case nil:
		out.Value = "null"
	default:
		out.Value = fmt.Sprint(data)
	}

	if oldData, err := poolspec.Decode(oldValue); err == nil && oldValue.IsScalar() && oldData == data {
		return oldNode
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
		x, errX := poolspec.Decode(a)
		y, errY := poolspec.Decode(b)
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

// HasUnknownValue reports whether the real value at or below path is unknown: the text is a variable or
// placeholder, or an unresolved variable was replaced by its name or made the field disappear.
func HasUnknownValue(o *model.Object, path string) bool {
	if o == nil {
		return false
	}
	return anyScalar(o.Follow(path), poolspec.IsUnknownText) || slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool {
		return (p.Use == model.ReplacedByName || p.Use == model.FieldDropped) && isAtOrBelow(p.Field, path)
	})
}

func isAtOrBelow(path, parent string) bool {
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
