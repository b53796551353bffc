package livetest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

// event is a line that wait or explain --watch prints with -o json.
type event struct {
	Type, Name, Health, WaitingFor string
	Desired, Available             int
	Cause                          struct{ Object, Reason string }
	ExitCode                       *int
}

// gone is the type of the event for a deleted pool.
const gone = "gone"

func (h *hosted) waitJSON(args ...string) *waittest.Run {
	return h.wait(append([]string{"-o", "json"}, args...)...)
}

// events reads the lines of standard output.
func events(t *testing.T, output string) []event {
	var out []event
	for line := range strings.Lines(output) {
		if strings.HasPrefix(line, "{") {
			var e event
			require.NoError(t, json.Unmarshal([]byte(line), &e), line)
			out = append(out, e)
		}
	}
	return out
}

// poolStates maps the name of a pool to its health, or to gone.
type poolStates map[string]string

func latestStates(t *testing.T, run *waittest.Run) poolStates {
	states := poolStates{}
	for _, e := range events(t, run.Output()) {
		switch e.Type {
		case gone:
			states[e.Name] = gone
		case "pool":
			states[e.Name] = e.Health
		}
	}
	return states
}

// awaitState waits until the latest event of a pool has the state.
func awaitState(t *testing.T, run *waittest.Run, pool, state string) {
	t.Helper()
	run.Until(pool+" being "+state, func() bool { return latestStates(t, run)[pool] == state })
}

// requireStates requires that the command has followed these pools, and no other.
func requireStates(t *testing.T, run *waittest.Run, want poolStates) {
	t.Helper()
	require.Equal(t, want, latestStates(t, run), run.Output())
}

func requireNoEvent(t *testing.T, run *waittest.Run, types ...string) {
	t.Helper()
	all := events(t, run.Output())
	require.NotEmpty(t, all, run.Output())
	for _, e := range all {
		require.NotContains(t, types, e.Type, run.Output())
	}
}

// warningsWith returns the warnings that have all the parts.
func warningsWith(run *waittest.Run, parts ...string) []string {
	return waittest.LinesWith(strings.Join(run.Warnings(), ""), parts...)
}

func requireWarning(t *testing.T, run *waittest.Run, parts ...string) {
	t.Helper()
	require.NotEmpty(t, warningsWith(run, parts...), "no warning has %q:\n%s", parts, run.Output())
}
