package explain

import (
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// onTerminal runs the program with a pseudo-terminal as its standard output.
func onTerminal(t *testing.T, columns int, args ...string) string {
	t.Helper()
	screen, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, screen.Close()) })

	fd := int(screen.Fd())
	require.NoError(t, unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0))
	require.NoError(t, unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Col: uint16(columns), Row: 50}))
	number, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	require.NoError(t, err)
	device, err := os.OpenFile("/dev/pts/"+strconv.Itoa(number), os.O_RDWR|unix.O_NOCTTY, 0)
	require.NoError(t, err)

	shown := make(chan []byte)
	go func() {
		text, _ := io.ReadAll(screen) // it always ends with an error, when the device is closed
		shown <- text
	}()

	argv := append([]string{program.Name}, args...)
	plugin.Main(t.Context(), append(argv, "--color", "never"), strings.NewReader(""), device, io.Discard)
	require.NoError(t, device.Close())
	return strings.ReplaceAll(string(<-shown), "\r", "")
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
		assert.Regexp(t, `^NAMESPACE +NAME .* SECRETS +CAUSE\n`, text)
		assert.Regexp(t, ` gpu .* ManagementDrift`, text)
		assert.Regexp(t, ` mystery .* unknown`, text)
		assert.Regexp(t, ` Progressing .* NewRollout\* `, text)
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
