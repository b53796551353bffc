package render

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestVerifyAcceptsFingerprintsWithAndWithoutFirstLines(t *testing.T) {
	rendered := func(text string) []Rendered { return []Rendered{{Name: "a", Bundles: [][]byte{[]byte(text)}}} }
	with, without := rendered("a: b\n---\n#cloud-config\nruncmd: [a]\n"), rendered("a: b\n---\nruncmd: [a]\n")

	stored, err := Fingerprint(with)
	require.NoError(t, err)
	require.NoError(t, Verify(Pinned{Version: 1, Fingerprint: stored}, 1, with))
	require.NoError(t, Verify(Pinned{Version: 1, Fingerprint: stored}, 1, without))

	outputs, err := outputsOf(with, Options{})
	require.NoError(t, err)
	covering := Pinned{Version: 1, Fingerprint: Digest(outputs).Fingerprint}
	assert.ErrorContains(t, Verify(Pinned{}, 1, with), covering.Fingerprint)
	require.NoError(t, Verify(covering, 1, with))
	assert.ErrorContains(t, Verify(covering, 1, without), "the output changed")
}
