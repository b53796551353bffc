package layout

import (
	"io/fs"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Git for Windows refuses a path of more than 259 characters, including the folder of the clone.
func TestPathsFitWindows(t *testing.T) {
	const longest = 170
	for _, folder := range []string{"checks", "cmd", "docs", "examples", "gitops", "hack", "internal", "plugin", "test", "testdata"} {
		require.NoError(t, fs.WalkDir(os.DirFS("../../.."), folder, func(name string, _ fs.DirEntry, err error) error {
			assert.LessOrEqual(t, len(name), longest, name)
			return err
		}))
	}
}
