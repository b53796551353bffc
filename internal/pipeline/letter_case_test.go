package pipeline

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// macOS opens "Clusters", but lists only "clusters". Two folders imitate that on any system.
func TestFolderInAnotherLetterCaseIsRefused(t *testing.T) {
	listed := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(listed, "clusters"), 0o700))
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("Clusters", 0o700))
	expand := func(name string) error {
		l := location{named: []namedPath{{typed: name, fromRoot: name}}}
		return l.expandGlobs(revision.Directory(listed))
	}

	assert.ErrorContains(t, expand("Clusters"), "Clusters: its parent folder lists no such name: check the letter case")
	assert.NoError(t, expand("clusters"))
}
