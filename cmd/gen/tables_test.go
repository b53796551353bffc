package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTablesAreFresh(t *testing.T) {
	t.Chdir("../..")
	pages, err := tablePages()
	require.NoError(t, err)

	for _, page := range pages {
		assert.NotEmpty(t, page.rows, page.file)

		got, err := os.ReadFile(page.file)
		require.NoError(t, err)
		assert.Equal(t, page.markdown(), string(got), "%s is out of date; run: make generate", page.file)
	}
}
