package layout

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTablesHaveOnlyPlaceholdersThatAreFilledIn(t *testing.T) {
	placeholder := regexp.MustCompile(`(?:^|[^${])\{[a-z][a-z ]*\}|%!`)
	// filledIn matches the lines of each table that may have a placeholder, up to that placeholder.
	filledIn := map[string]*regexp.Regexp{
		"obstacles.yaml": regexp.MustCompile(`^ +(because|remedy): .*\{flag\}$`),
		"symptoms.yaml":  regexp.MustCompile(`^ +fix: `), // The tests of its package fill these in.
	}

	tables := atTop(t, "git", "ls-files", "internal/model/*.yaml")
	require.NotEmpty(t, tables)
	for _, table := range tables {
		text, err := os.ReadFile(filepath.Join("../../..", table))
		require.NoError(t, err)

		allowed := filledIn[filepath.Base(table)]
		for line := range strings.Lines(string(text)) {
			for _, at := range placeholder.FindAllStringIndex(line, -1) {
				assert.True(t, allowed != nil && allowed.MatchString(line[:at[1]]), "%s: %s", table, line)
			}
		}
	}
}
