package yamlscan

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// noteFinalNewline records the value that kubectl reads if a text ends inside a block scalar, without a newline.
// kubectl ends every line before it parses, so it may read a longer value than kustomize does.
func noteFinalNewline(prep *tree.Preparer, root *yaml.Node, text []byte) {
	last := lastNode(root)
	if endsWithNewline(text) || last.Style&(yaml.LiteralStyle|yaml.FoldedStyle) == 0 {
		return
	}
	var ended yaml.Node
	if err := yaml.Unmarshal(append(slices.Clip(text), '\n'), &ended); err == nil {
		prep.SetKubectlText(last, lastNode(&ended).Value)
	}
}

func lastNode(n *yaml.Node) *yaml.Node {
	for len(n.Content) > 0 {
		n = n.Content[len(n.Content)-1]
	}
	return n
}
