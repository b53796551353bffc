package compat

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

func TestReaderFollowsAssignedBounds(t *testing.T) {
	file := filepath.Join(t.TempDir(), "deep.yaml")
	text := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: {b: {c: {d: {e: f}}}}}\n"
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	options := source.Options{Filenames: []string{file}}

	_, err := source.Load(t.Context(), options)
	require.NoError(t, err)

	usual := tree.Usual
	t.Cleanup(func() { tree.Usual = usual })
	tree.Usual.Depth = 3

	_, err = source.Load(t.Context(), options)
	require.ErrorIs(t, err, tree.ErrLimit)
}
