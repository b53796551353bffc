package partial

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

func TestALargeKnownTextGivesTheSameDocuments(t *testing.T) {
	known := Text{{text: "kind: A\nname: " + noValue + "\n---\n"}, {text: "kind: B\nitems:\n" + strings.Repeat("- item\n", largeText)}}
	var slow []string
	shortcut.Without(func() {
		for _, d := range splitDocuments(known) {
			assert.False(t, d.Uncertain())
			slow = append(slow, strings.TrimLeft(d.Text, "\n")) // as Helm trims it
		}
	})
	assert.Equal(t, []Document{{Text: strings.Join(slow, "---\n")}}, splitDocuments(known))

	withHole := splitDocuments(append(known, piece{text: "last: "}, piece{kind: unknownPiece, text: "x", id: "x", causes: Causes{Sources: Encrypted}}))
	require.Len(t, withHole, 2)
	assert.True(t, withHole[1].Uncertain())
}
