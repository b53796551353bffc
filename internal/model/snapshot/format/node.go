package format

import (
	"slices"

	"go.yaml.in/yaml/v3"
)

func stringNode(value string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: value}
}

// keyIndex returns the index of a key in the content of a mapping, or -1.
func keyIndex(n *yaml.Node, key string) int {
	for i := 0; n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return i
		}
	}
	return -1
}

// nodeAt returns the zero node for a path that does not exist.
func nodeAt(n *yaml.Node, path ...string) *yaml.Node {
	for _, key := range path {
		i := keyIndex(n, key)
		if i < 0 {
			return &yaml.Node{}
		}
		n = n.Content[i+1]
	}
	return n
}

// setNodeAt sets the value at a path, and creates the mappings that are missing.
func setNodeAt(n, value *yaml.Node, path ...string) {
	for _, key := range path {
		if n.Kind != yaml.MappingNode {
			*n = yaml.Node{Kind: yaml.MappingNode, Tag: "!!map"}
		}
		if keyIndex(n, key) < 0 {
			n.Content = append(n.Content, stringNode(key), &yaml.Node{})
		}
		n = nodeAt(n, key)
	}
	*n = *value
}

func removeKey(n *yaml.Node, key string) {
	if i := keyIndex(n, key); i >= 0 {
		n.Content = slices.Delete(n.Content, i, i+2)
	}
}
