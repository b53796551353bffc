package revision

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

func TestWorkTreeHasTheLineEndsOfItsCommit(t *testing.T) {
	dir := t.TempDir()
	git := func(args ...string) {
		_, err := git.Run(t.Context(), dir, args...)
		require.NoError(t, err)
	}
	write := func(text string, names ...string) {
		for _, name := range names {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		}
	}
	git("init", "-q")
	write("a\r\n", "crlf", "crlf-edited", "forced")
	git("add", ".")
	git("config", "core.autocrlf", "true")
	write("raw -text\nforced text\n", ".gitattributes")
	write("a\r\n", "lf", "lf-edited")
	git("add", "lf", "lf-edited")
	write("ab\r\n", "crlf-edited", "lf-edited", "forced", "new", "raw")
	write("\x00\r\n", "binary")

	names := []string{"crlf", "crlf-edited", "lf", "lf-edited", "forced", "new", "raw", "binary"}
	work, err := WorkTree(t.Context(), dir, ".")
	require.NoError(t, err)
	read := map[string]string{}
	for _, name := range names {
		data, err := work.ReadFile(name)
		require.NoError(t, err)
		read[name] = work.ID(name) + " " + string(data)
	}
	git("add", ".")
	git("commit", "-qm", "all")
	commit, err := Commit(t.Context(), dir, "HEAD")
	require.NoError(t, err)
	for _, name := range names {
		data, err := commit.ReadFile(name)
		require.NoError(t, err)
		assert.Equal(t, commit.ID(name)+" "+string(data), read[name], name)
	}
}
