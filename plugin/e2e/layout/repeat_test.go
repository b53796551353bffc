package layout

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// sampleModule names one page of the manual, as the tests of test/gitops do.
const sampleModule = `package sample

import "testing"

func Test(t *testing.T) { t.Log("docs/guide.md") }
`

func TestAnotherModuleIsRepeatedAfterAnEditOfItsInputs(t *testing.T) {
	if testing.Short() {
		t.Skip("it compiles and links a test")
	}
	top := t.TempDir()
	write := func(name, text string) {
		file := filepath.Join(top, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o700))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o700))
	}
	run := func(args ...string) string {
		cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
		cmd.Dir = top
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		return string(out)
	}
	isRepeated := func() bool {
		return !strings.Contains(run("bash", "hack/test.sh", "stage", "test/sample"), "(cached)")
	}

	for _, script := range []string{"hack/test.sh", "hack/env.sh"} {
		text, err := os.ReadFile("../../../" + script)
		require.NoError(t, err)
		write(script, string(text))
	}
	write("test/sample/go.mod", "module sample\n")
	write("test/sample/sample_test.go", sampleModule+"// No earlier run has this result: "+time.Now().String())
	run("git", "init")
	require.True(t, isRepeated())

	for name, isInput := range map[string]bool{
		"cmd/kubectl-rollout_pin/main.go":  true,
		"go.sum":                           true,
		"gitops/rbac/check.yaml":           true,
		"testdata/cases/a/b/README.md":     true,
		"test/sample/testdata/live.yaml":   true,
		"docs/guide.md":                    true,
		"docs/other.md":                    false,
		"plugin/e2e/check/check_test.go":   false,
		"plugin/e2e/cli/testdata/a.golden": false,
	} {
		write(name, "edited")
		require.Equal(t, isInput, isRepeated(), name)
	}
}
