package compat

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestGoAPI exempts five signatures behind source.Options.Pipeline. This test runs a program that uses
// the members around them.
func TestAnotherModuleCanUsePipeline(t *testing.T) {
	if testing.Short() {
		t.Skip("it compiles and links a program")
	}

	var stderr strings.Builder
	run := exec.CommandContext(t.Context(), "go", "run", ".")
	run.Dir, run.Stderr = consumerModule(t), &stderr
	out, err := run.Output()
	require.NoError(t, err, stderr.String())

	assert.Equal(t, `input: [release.yaml] true false large false
ignored: true false
streamed: release.yaml 1 false
parsed: HelmRelease pool true 1
release: [charts/pool charts/east.yaml] true
renderer: fleet v1.34.0 consumer
unrelated: true false
concealed: TOKEN
planner: true false true
`, string(out))
}

// consumerModule makes a module of testdata/consumer, and returns its folder. It requires the work tree
// and the same dependencies, so that those are neither downloaded nor compiled again.
func consumerModule(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/consumer")))
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}

	workTree, err := filepath.Abs(root)
	require.NoError(t, err)
	output(t, "go", "mod", "edit", "-module=example.com/consumer", "-require="+module+"@v0.0.0", "-replace="+module+"="+workTree, filepath.Join(dir, "go.mod"))
	return dir
}
