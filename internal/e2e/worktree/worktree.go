// Package worktree keeps go test's cache true for tests that start other programs.
//
// Go repeats a test if a file that the test has opened changes. It does not see what a child process
// opens. So a test that runs `kubectl apply -k gitops/monitoring` would still pass from the cache after
// that folder was broken, unless it calls Track(t, "gitops/monitoring").
//
// This works only in the main module. hack/test.sh does the same for the other modules.
package worktree

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// top is found before a test changes the working directory.
var top = findTop()

func findTop() string {
	dir, _ := os.Getwd() // Track reports that its files are missing.
	for dir != filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			break
		}
		dir = filepath.Dir(dir)
	}
	return dir
}

// notSource lists the folders that git and the Makefile write.
var notSource = []string{".git", "bin", "dist"}

// Track makes the result of the test depend on files and folders, named from the top of the repository.
func Track(t testing.TB, names ...string) {
	t.Helper()
	for _, name := range names {
		// Reading a folder is enough, because Go records the size and the time of each entry.
		err := fs.WalkDir(os.DirFS(top), name, func(name string, entry fs.DirEntry, err error) error {
			if err == nil && entry.IsDir() && slices.Contains(notSource, name) {
				return fs.SkipDir
			}
			return err
		})
		require.NoError(t, err)
	}
}
