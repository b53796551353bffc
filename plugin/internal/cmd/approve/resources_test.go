package approve

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestListingAFileKeepsTheOtherLines(t *testing.T) {
	for without, with := range map[string]string{
		"---\n# top\n\nresources:\n  - b.yaml   # b\n\n  - a.yaml\n  # - old.yaml\n\nnamespace: x\n": "---\n# top\n\nresources:\n  - b.yaml   # b\n\n  - a.yaml\n  - new.yaml\n  # - old.yaml\n\nnamespace: x\n",

		"resources:\r\n- a.yaml\r\n": "resources:\r\n- a.yaml\r\n- new.yaml\r\n",
		"resources: [a.yaml]\n":      "resources: [a.yaml, new.yaml]\n",
	} {
		added, err := setListed(without, "new.yaml", true)
		require.NoError(t, err)
		assert.Equal(t, with, added)

		removed, err := setListed(with, "new.yaml", false)
		require.NoError(t, err)
		assert.Equal(t, without, removed)
	}
}

func TestListingTheOnlyFile(t *testing.T) {
	added, err := setListed("namespace: x\n", "new.yaml", true)
	require.NoError(t, err)
	assert.Equal(t, "namespace: x\nresources:\n- new.yaml\n", added)

	removed, err := setListed(added, "new.yaml", false)
	require.NoError(t, err)
	assert.Equal(t, "namespace: x\nresources: []\n", removed)
}
