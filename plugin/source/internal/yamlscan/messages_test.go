package yamlscan

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
)

func TestAnErrorBelowALongListIsRefused(t *testing.T) {
	text := "apiVersion: v1\nitems:\n" + strings.Repeat("- a: b\n", ReadSize) + "kind: List\nerror: the token has expired\n"
	s := newSplitter(strings.NewReader(text), 1<<20)
	s.messages = RefuseErrors
	s.portionLength = func(data []byte) int { return max(0, bytes.Index(data, []byte("- a"))) }
	s.portionThreshold = 1

	first, err := s.next()
	require.NoError(t, err)
	require.True(t, first.continues)

	_, err = s.next()
	require.ErrorIs(t, err, inputfile.ErrErrorMessage)
}
