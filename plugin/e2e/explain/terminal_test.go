package explain

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// onTerminal runs the program with a pseudo-terminal as its standard output.
func onTerminal(t *testing.T, columns int, args ...string) string {
	t.Helper()
	term := terminal.Open(t, columns, 50)
	plugin.Main(t.Context(), append([]string{program.Name}, args...), strings.NewReader(""), term.Device, io.Discard)
	return terminal.Plain(term.Close())
}

// sampleFile has the NodePools of --demo, without the hashes that it assumes.
func sampleFile(t *testing.T) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "pools.yaml")
	require.NoError(t, os.WriteFile(file, demo.NodePools, 0o600))
	return file
}

func TestTerminalShowsTheSecretState(t *testing.T) {
	file := sampleFile(t)
	for _, columns := range []int{80, 100, 120} {
		text := onTerminal(t, columns, "explain", "-f", file, "--now", demo.Time)

		for line := range strings.Lines(text) {
			assert.LessOrEqual(t, len(strings.TrimSuffix(line, "\n")), columns, line)
		}
		assert.Regexp(t, `^(NAMESPACE +)?NAME .* UP-TO-DATE .* SECRETS\b`, text)
		assert.Regexp(t, `\bgpu .* ManagementDrift`, text)
		assert.Regexp(t, `\bmystery .* unknown`, text)
		assert.Regexp(t, ` Progressing .* NewRollout\*\s`, text)
		assert.Contains(t, text, "NewRollout* may also be AdoptedRollout or ContinuedRollout")
		assert.NotContains(t, text, "Undetermined")
	}
}

func TestScriptsKeepUndetermined(t *testing.T) {
	text := onTerminal(t, 100, "explain", "-f", sampleFile(t), "--now", demo.Time, "--no-headers")
	assert.Contains(t, text, " Undetermined ")
	assert.NotContains(t, text, "*")
}

func TestStateMatchesAPoolWhoseCandidatesAreAllListed(t *testing.T) {
	file := sampleFile(t)
	matching := func(states string) program.Result {
		return program.Run(t, "explain", "mystery", "-f", file, "--now", demo.Time, "-o", "name", "--state", states)
	}

	assert.Contains(t, matching("Undetermined").Stdout, "mystery")
	assert.Contains(t, matching("Steady,ManagementDrift,NewRollout").Stdout, "mystery")

	some := matching("Steady")
	assert.Empty(t, some.Stdout)
	assert.Contains(t, some.Stderr, "1 other pool may be in such a state")
	assert.NotContains(t, matching("Deleting").Stderr, "may be in such a state")
}
