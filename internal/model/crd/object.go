package crd

import (
	"fmt"
	"maps"
	"slices"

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

// Generated converts an object that has no manifest, because a ClusterClass generates it, for a Schema.
func Generated(data map[string]any) *model.Object {
	return model.NewObject(nodeFor(data, original{node: &yaml.Node{}}), model.Origin{})
}

// WithSpec returns a copy of the object with another spec, such as the result of defaulting. That spec is
// unstructured data, but findings need lines in the user's file. So unchanged values keep their position
// and spelling, and new values get the position of their parent.
func WithSpec(o *model.Object, spec any) *model.Object { return WithSection(o, "spec", spec) }

// WithSection is WithSpec for any top-level field that the object has, such as metadata.
func WithSection(o *model.Object, name string, data any) *model.Object {
	root := o.Node()
	for i := 0; i < len(root.Content); i += 2 {
		if root.Content[i].Value == name {
			root.Content[i+1] = nodeFor(data, original{node: root.Content[i+1], value: o.Find(name)})
		}
	}
	out := *o
	out.Value = model.NewValue(root)
	return &out
}

// original is what the manifest has at one path. For a new field, value is absent, and node is that of the
// nearest ancestor, which only supplies a position.
type original struct {
	node  *yaml.Node
	value model.Value
}

func (o original) absentChild() original { return original{node: o.node} }

func (o original) newNode(kind yaml.Kind) *yaml.Node {
	return &yaml.Node{Kind: kind, Line: o.node.Line, Column: o.node.Column}
}

// nodeFor builds the YAML node for unstructured data.
func nodeFor(data any, old original) *yaml.Node {
	switch data := data.(type) {
	case map[string]any:
		return mappingFor(data, old)
	case []any:
		return sequenceFor(data, old)
	}
	return scalarFor(data, old)
}

// mappingFor keeps the order of the existing keys, and appends the new ones.
func mappingFor(data map[string]any, old original) *yaml.Node {
	out := old.newNode(yaml.MappingNode)
	if old.value.IsMap() {
		for i := 0; i < len(old.node.Content); i += 2 {
			key := old.node.Content[i]
			if field, ok := data[key.Value]; ok {
				oldField := original{node: old.node.Content[i+1], value: old.value.Find(key.Value)}
				out.Content = append(out.Content, key, nodeFor(field, oldField))
			}
		}
	}
	for _, key := range slices.Sorted(maps.Keys(data)) {
		if !old.value.Find(key).Present() {
			out.Content = append(out.Content, scalarFor(key, old.absentChild()), nodeFor(data[key], old.absentChild()))
		}
	}
	return out
}

func sequenceFor(data []any, old original) *yaml.Node {
	out := old.newNode(yaml.SequenceNode)
	oldItems := old.value.Items()
	for i, item := range data {
		oldItem := old.absentChild()
		if i < len(oldItems) {
			oldItem = original{node: old.node.Content[i], value: oldItems[i]}
		}
		out.Content = append(out.Content, nodeFor(item, oldItem))
	}
	return out
}

func scalarFor(data any, old original) *yaml.Node {
	if oldData, err := poolspec.Decode(old.value); err == nil && old.value.IsScalar() && oldData == data {
		return old.node
	}

	out := old.newNode(yaml.ScalarNode)
	switch data := data.(type) {
	case string:
		out.Value = data
		out.Style = yaml.DoubleQuotedStyle
	case nil:
		out.Value = "null"
	default:
		out.Value = fmt.Sprint(data)
	}
	return out
}
