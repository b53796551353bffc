package docs

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// Without the checkout's settings, the Flux and Argo CD objects of test cases and other examples would apply these folders.
// The test reads the whole checkout, so Go repeats its package after any edit. Keep it out of the slow ones.
func TestAnExampleHasTheSameReportInTheCheckoutAsInACopy(t *testing.T) {
	for _, example := range []string{"examples/classes", "examples/fleet", "examples/hypershift"} {
		t.Run(example, func(t *testing.T) {
			t.Chdir(top)
			got := program.Run(t, "check", "-f", example, "--base", "none")
			require.Equal(t, program.ExitOK, got.Code, got.Stderr)

			dir := t.TempDir()
			require.NoError(t, os.CopyFS(filepath.Join(dir, example), os.DirFS(example)))
			t.Chdir(dir)
			assert.Equal(t, program.Run(t, "check", "-f", example, "--base", "none").Stdout, got.Stdout)
		})
	}
}
