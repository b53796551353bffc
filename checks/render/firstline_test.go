package render

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestVerifyAcceptsFingerprintsWithAndWithoutFirstLines(t *testing.T) {
	rendered := func(text string) []Rendered { return []Rendered{{Name: "a", Bundles: [][]byte{[]byte(text)}}} }
	with, without := rendered("a: b\n---\n#cloud-config\nruncmd: [a]\n"), rendered("a: b\n---\nruncmd: [a]\n")

	stored := sideOfCases(t, with).withoutFirstLines().Digests.Fingerprint
	require.NoError(t, Verify(Pinned{Version: 1, Fingerprint: stored}, 1, with))
	require.NoError(t, Verify(Pinned{Version: 1, Fingerprint: stored}, 1, without))

	covering := Pinned{Version: 1, Fingerprint: sideOfCases(t, with).Digests.Fingerprint}
	assert.ErrorContains(t, Verify(Pinned{}, 1, with), covering.Fingerprint)
	require.NoError(t, Verify(covering, 1, with))
	assert.ErrorContains(t, Verify(covering, 1, without), "the output changed")
}
