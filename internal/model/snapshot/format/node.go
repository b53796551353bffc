package format

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// edited returns a changed copy of an object.
func edited(o *model.Object, edit func(*yaml.Node)) *model.Object {
	n, out := o.Node(), *o
	edit(n)
	out.Value = model.NewValue(n)
	return &out
}

func text(value string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: value}
}

// index is the position of a key in the content of a mapping, or -1.
func index(n *yaml.Node, key string) int {
	for i := 0; n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return i
		}
	}
	return -1
}

// get returns the zero node for a path that does not exist.
func get(n *yaml.Node, path ...string) *yaml.Node {
	for _, key := range path {
		i := index(n, key)
		if i < 0 {
			return &yaml.Node{}
		}
		n = n.Content[i+1]
	}
	return n
}

// set creates the mappings on the way.
func set(n, value *yaml.Node, path ...string) {
	for _, key := range path {
		if n.Kind != yaml.MappingNode {
			*n = yaml.Node{Kind: yaml.MappingNode, Tag: "!!map"}
		}
		if index(n, key) < 0 {
			n.Content = append(n.Content, text(key), &yaml.Node{})
		}
		n = get(n, key)
	}
	*n = *value
}

func remove(n *yaml.Node, key string) {
	if i := index(n, key); i >= 0 {
		n.Content = slices.Delete(n.Content, i, i+2)
	}
}
