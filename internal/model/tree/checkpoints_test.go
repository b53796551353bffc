package tree

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCheckpointsGiveThePositionsThatCountingFromTheStartGives(t *testing.T) {
	var text strings.Builder
	text.WriteString("items:\n")
	for i := range 500 {
		fmt.Fprintf(&text, "- a: [%q, b]\n  c: \"d\\te\"\n  f: |\n    g\n    h\n", strings.Repeat("☃", i%50))
	}
	whole, ok := NewScanner().Scan([]byte(text.String()), Options{Line: 3, Depth: 10})
	require.True(t, ok)
	drop, replace, _ := someOf(whole)

	for name, tree := range map[string]*Tree{"scanned": whole, "part": whole.Sub(2), "trimmed": whole.Trim(drop, replace, nil)} {
		t.Run(name, func(t *testing.T) {
			for i := range tree.nodes {
				fromStart := cursor{tree: tree}
				require.Equal(t, fromStart.position(i), tree.Position(i))
				require.Less(t, int(tree.nodes[i].offset)-tree.cursorBefore(i).offset, checkpointInterval+len("☃"))
			}
		})
	}
}
