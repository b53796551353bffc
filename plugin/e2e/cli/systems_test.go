package cli

import (
	"bytes"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// TestConsolesWithoutUTF8: what people read has no character that an old console
// shows as another one.
func TestConsolesWithoutUTF8(t *testing.T) {
	for _, args := range []string{
		"explain --demo", "explain --demo -o wide", "explain gpu --demo", "rules list", "options",
		"--help", "explain --help", "check --help", "lint --help", "render-version diff --help",
	} {
		var out, errOut bytes.Buffer
		plugin.Main(t.Context(), append([]string{"kubectl-rollout_pin"}, strings.Fields(args)...), strings.NewReader(""), &out, &errOut)
		assert.NotEmpty(t, out.String(), args)
		for _, line := range strings.Split(out.String()+errOut.String(), "\n") {
			assert.Equal(t, -1, strings.IndexFunc(line, func(r rune) bool { return r > 0x7e }), "%s: %s", args, line)
		}
	}
}

// The workflow test runs this script on macOS and Windows.
func TestSmokeScript(t *testing.T) {
	worktree.Track(t, "hack/smoke.sh", "examples")
	smoke := func(name string) (string, error) {
		binary, err := exec.LookPath(name)
		require.NoError(t, err)
		out, err := exec.CommandContext(t.Context(), "../../../hack/smoke.sh", binary).CombinedOutput()
		return string(out), err
	}

	out, err := smoke("kubectl-rollout_pin")
	require.NoError(t, err, out)

	for name, want := range map[string]string{"true": "the exit code is 0", "false": "the report lacks"} {
		out, err := smoke(name)
		require.Error(t, err, name)
		assert.Contains(t, out, want)
	}
}
