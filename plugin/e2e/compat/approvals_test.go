package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// Each archive holds the approvals with which a release passed a change. The change is in
// the archive too, or is the case that its comment names.
//
// A failure for a unit usually means that the inputs of its digest changed; see
// recipe.public in internal/render. Its approval must also cover it once it renders.
func TestApprovals(t *testing.T) {
	sweep.WholeInCI(t)
	files, err := filepath.Glob("testdata/*/approvals/*.txtar")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txtar"), func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			archive, err := txtar.ParseFile(file)
			require.NoError(t, err)
			recorded, err := txtar.FS(archive)
			require.NoError(t, err)
			dir := t.TempDir()
			require.NoError(t, os.CopyFS(dir, recorded))
			if name := strings.TrimSpace(string(archive.Comment)); name != "" {
				require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(root, "testdata", "cases", name))))
			}
			enterCase(t, dir)
			expect(t, 0, "check -f . --base-ref HEAD --require-approval")
			expect(t, 0, "approve -f . --base-ref HEAD --reason again")
			expect(t, 0, "check -f . --base-ref HEAD --require-approval")
		})
	}
}
