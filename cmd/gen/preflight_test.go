package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPreflightExamplesAreCurrent(t *testing.T) {
	shipped, err := filepath.Abs("../../gitops")
	require.NoError(t, err)
	dir := t.TempDir()
	t.Chdir(dir)
	require.NoError(t, os.Mkdir("flux", 0o755))
	require.NoError(t, os.Mkdir("argocd", 0o755))
	require.NoError(t, writePreflightExamples(dir))
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		want, err := os.ReadFile(filepath.Join(dir, name))
		got, _ := os.ReadFile(filepath.Join(shipped, name))
		require.Equal(t, string(want), string(got), "gitops/%s is stale: run make generate", name)
		return err
	}))
}
