package format

import (
	"slices"
	"strconv"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Scalars visits each scalar of a manifest with its path. That is linear, whereas asking each value for
// its path would be quadratic.
func Scalars(manifest *yaml.Node, visit func(path string, n *yaml.Node)) {
	scalarsBelow("", manifest, visit)
}

func scalarsBelow(path string, n *yaml.Node, visit func(string, *yaml.Node)) {
	switch n.Kind {
	case yaml.ScalarNode:
		visit(path, n)
	case yaml.SequenceNode:
		for i, item := range n.Content {
			scalarsBelow(path+"["+strconv.Itoa(i)+"]", item, visit)
		}
	case yaml.MappingNode:
		for field := range slices.Chunk(n.Content, 2) {
			scalarsBelow(tree.Join(path, field[0].Value), field[1], visit)
		}
	}
}
