package fetch

import (
	"bytes"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestADamagedSummaryIsIgnored(t *testing.T) {
	entry := []byte(`{"objects":[{"kind":"Secret"}]}`)
	c := New(Options{CacheDir: t.TempDir()})
	c.StoreSummary("a", entry)
	require.Equal(t, entry, c.Summary("a"))
	stored, err := os.ReadFile(c.cache.summaryPath("a"))
	require.NoError(t, err)

	for name, damaged := range map[string][]byte{
		"empty":            nil,
		"cut":              stored[:len(stored)-1],
		"edited":           bytes.Replace(stored, []byte("Secret"), []byte("Widget"), 1),
		"without checksum": entry,
	} {
		require.NoError(t, os.WriteFile(c.cache.summaryPath("a"), damaged, 0o600))
		assert.Nil(t, c.Summary("a"), name)
	}
	require.NoError(t, os.WriteFile(c.cache.summaryPath("b"), stored, 0o600))
	assert.Nil(t, c.Summary("b"), "the entry of another key")
}
