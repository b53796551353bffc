//go:build unix

package check

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// t.Chdir sets $PWD to the link, as a shell does.
func TestLinkedWorkingDirectory(t *testing.T) {
	for _, c := range []struct{ name, workIn, input string }{
		{"a link to a subfolder", "shortcut", "."},
		{"its parent", "shortcut", ".."},
		{"the link as an absolute input", "shortcut", "/shortcut"},
		{"the real path from behind a link", "var/fleet", "/private/var/fleet"},
		{"the linked path from the real folder", "private/var/fleet", "/var/fleet"},
	} {
		t.Run(c.name, func(t *testing.T) {
			top := t.TempDir()
			repository := filepath.Join(top, "private/var/fleet")
			require.NoError(t, os.MkdirAll(repository, 0o755))
			require.NoError(t, os.Symlink("private/var", filepath.Join(top, "var")))
			require.NoError(t, os.Symlink("private/var/fleet/pools", filepath.Join(top, "shortcut")))
			t.Chdir(repository)
			runGit(t, "init", "-q", "-b", "main")
			commitEdits(t, plainFleet.and(edits{".rollout-pin.yaml": "noRollout: true\n"}))
			edits{"pools/pool.yaml": poolAt("v1.32.5")}.write(t)

			input := c.input
			if filepath.IsAbs(input) {
				input = filepath.Join(top, input)
			}
			t.Chdir(filepath.Join(top, c.workIn))
			got := program.Run(t, "check", "--base-ref", "HEAD", "-f", input)
			assert.Equal(t, 1, got.Code, got.Stdout+got.Stderr)
			approveSites(t, "-f", input)
			gateSites(t, 0, "-f", input)
			assert.Equal(t, filepath.Join(top, c.workIn), os.Getenv("PWD"))

			t.Chdir(repository)
			gateSites(t, 0)
		})
	}
}
