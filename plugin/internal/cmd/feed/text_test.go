package feed

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

func TestLinesWrapBetweenWordsOnlyOnATerminal(t *testing.T) {
	const text = "  NodePool clusters/workers is Stuck for a reason"
	assert.Equal(t, "  NodePool\n    clusters/workers is\n    Stuck for a reason\n", wrap(text, 24))
	assert.Equal(t, text+"\n", WrapLine(&bytes.Buffer{}, text))
}

func TestOnlyLongLinesAreWrapped(t *testing.T) {
	const text = "error: the revision is missing\n  a:   b"
	assert.Equal(t, "error: the revision\n  is missing\n  a:   b\n", wrapLong(text, 20))
	assert.Equal(t, text+"\n", wrapLong(text, 0))
}
