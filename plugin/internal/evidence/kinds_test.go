package evidence

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// writtenID matches the ways in which the source gives a note a literal id.
var writtenID = regexp.MustCompile(`(?:NotEvaluated\{+\s*ID:|Evidence:|Evidence =|\bnoteMissingInput\(|\bmissingInputNote\(p,)\s*"([a-z-]+)"`)

func TestEveryIDInTheSourceIsDescribed(t *testing.T) {
	root := os.DirFS("../../..")
	files := map[string]string{}
	collect := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !isProductSource(name) {
			return err
		}
		text, err := fs.ReadFile(root, name)
		for _, match := range writtenID.FindAllSubmatch(text, -1) {
			files[string(match[1])] = name
		}
		return err
	}
	for _, folder := range []string{"checks", "internal", "plugin"} {
		require.NoError(t, fs.WalkDir(root, folder, collect))
	}
	require.Contains(t, files, "pool-machinesets")
	delete(files, "more") // the last row of a long list on the HTML page

	for id, file := range files {
		_, described := Named(id)
		assert.True(t, described, "%s uses the id %q: describe it in kinds.go", file, id)
	}
}

func isProductSource(name string) bool {
	return strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "test.go")
}
