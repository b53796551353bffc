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
	run.Env = append(run.Environ(), "GOWORK="+filepath.Join(run.Dir, "go.work"))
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

// consumerModule makes a module of testdata/consumer, and returns its folder. The module shares a workspace
// with the work tree. A require directive would give our packages a version, and Go would compile them again.
func consumerModule(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/consumer")))

	workTree, err := filepath.Abs(root)
	require.NoError(t, err)
	output(t, "go", "-C", dir, "mod", "init", "example.com/consumer")
	output(t, "go", "-C", dir, "work", "init", ".", workTree)
	return dir
}
