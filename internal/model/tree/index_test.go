package tree

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func TestKeysOfALargeMap(t *testing.T) {
	var text strings.Builder
	text.WriteString("first: 1\nlarge:\n")
	for i := range 2 * maxKeys {
		fmt.Fprintf(&text, "  k%d: v%[1]d\n", i)
	}
	text.WriteString("  k7: again\n")
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text.String()), &node))

	find := func(tree *Tree, keys ...string) string {
		at := 0
		for _, key := range keys {
			var ok bool
			if at, ok = tree.Child(at, key); !ok {
				return "absent"
			}
		}
		return tree.Text(at)
	}
	whole := FromNode(node.Content[0])
	assert.Equal(t, "v1500", find(whole, "large", "k1500"))
	assert.Equal(t, "v7", find(whole, "large", "k7"))
	assert.Equal(t, "absent", find(whole, "large", "v7"))

	// Copies number their places anew.
	first, _ := whole.Child(0, "first")
	large, _ := whole.Child(0, "large")
	assert.Equal(t, "v1500", find(whole.Sub(large), "k1500"))
	assert.Equal(t, "v1500", find(whole.Trim([]int{first}, nil, nil), "large", "k1500"))
}
