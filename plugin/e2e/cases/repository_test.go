package cases

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// makeRepository commits the case's before/ tree in dir and stages its after/ tree.
func makeRepository(t *testing.T, caseDir, dir string, symlinks map[string]string) {
	git := func(args ...string) {
		cmd := exec.Command("git", append([]string{"-c", "user.name=case", "-c", "user.email=case@example.com", "-c", "maintenance.auto=false"}, args...)...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1")
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	stage := func(side string) {
		require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(caseDir, side))))
		for name, target := range symlinks {
			if name, ok := strings.CutPrefix(name, side+"/"); ok {
				link := filepath.Join(dir, name)
				require.NoError(t, os.MkdirAll(filepath.Dir(link), 0o755))
				require.NoError(t, os.Symlink(target, link))
			}
		}
		git("add", "-A", "-f")
	}
	git("init", "-q", "-b", "main", "--template=")
	stage("before")
	git("commit", "-qm", "before")
	emptyWorkTree(t, dir)
	stage("after")
}

// emptyWorkTree saves a git process for each of several thousand repositories.
func emptyWorkTree(t *testing.T, dir string) {
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, entry := range entries {
		if entry.Name() != ".git" {
			require.NoError(t, os.RemoveAll(filepath.Join(dir, entry.Name())))
		}
	}
	require.NoError(t, os.Remove(filepath.Join(dir, ".git", "index")))
}
