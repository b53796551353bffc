package checkrun

import (
	"bytes"
	"io"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

func TestLargeStandardInputIsReadWholeButOnlyOnce(t *testing.T) {
	const size = maxPipedBytesForOutage + 100_000
	req := &Request{Input: Input{Files: source.Options{Filenames: []string{"-"}, Stdin: bytes.NewReader(make([]byte, size))}}}
	req.Policy.options.Fetch = true
	r, err := newReader(req).withStdinCopy()
	require.NoError(t, err)
	require.True(t, r.canReadAgain())

	read, err := io.Copy(io.Discard, r.sourceOptions().Stdin)

	require.NoError(t, err)
	assert.EqualValues(t, size, read)
	assert.False(t, r.canReadAgain())
}
