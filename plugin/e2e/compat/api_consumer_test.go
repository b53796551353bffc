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

func TestAnotherModuleCanUseTheEntryPoints(t *testing.T) {
	if testing.Short() {
		t.Skip("it compiles and links a program")
	}

	var stderr strings.Builder
	run := exec.CommandContext(t.Context(), "go", "run", ".")
	run.Dir, run.Stderr = consumerModule(t), &stderr
	run.Env = append(run.Environ(), "GOWORK="+filepath.Join(run.Dir, "go.work"))
	out, err := run.Output()
	require.NoError(t, err, stderr.String())

	assert.Equal(t, `Main: error 0
NewRootCommand: error <nil>
Verify: fails: true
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
