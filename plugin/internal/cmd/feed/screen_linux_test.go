package feed

import (
	"context"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
)

func TestEchoIsOffOnlyWhileTheViewIsDrawn(t *testing.T) {
	asPerson(t)
	window := terminal.Open(t, 80, 24)
	screen := NewScreen(window.Device, false)
	ctx, interrupt := context.WithCancel(t.Context())
	defer screen.CloseWith(ctx)()

	screen.Draw(pool.View{})
	screen.Draw(pool.View{})
	assert.False(t, window.Echoes())
	screen.PrintLine(window.Device, "a line")
	assert.True(t, window.Echoes())

	screen.Draw(pool.View{})
	interrupt()
	assert.Eventually(t, window.Echoes, time.Minute, time.Millisecond, "the program may exit without returning")
	screen.Draw(pool.View{})
	assert.True(t, window.Echoes())
}

func TestSignalsRestoreTheEcho(t *testing.T) {
	const isChild = "ROLLOUT_PIN_TEST_DRAW"
	if os.Getenv(isChild) != "" {
		asPerson(t)
		NewScreen(os.Stdout, false).Draw(pool.View{})
		time.Sleep(time.Minute)
		return
	}

	for sig, wantEnd := range map[syscall.Signal]string{syscall.SIGTSTP: "", syscall.SIGQUIT: "exit status 2", syscall.SIGHUP: "signal: hangup"} {
		t.Run(sig.String(), func(t *testing.T) {
			if signal.Ignored(sig) {
				t.Skip("the child would ignore the signal too")
			}
			window := terminal.Open(t, 80, 24)
			child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestSignalsRestoreTheEcho$")
			child.Env, child.Stdout = append(os.Environ(), isChild+"=1"), window.Device
			child.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
			require.NoError(t, child.Start())
			require.Eventually(t, func() bool { return !window.Echoes() }, time.Minute, time.Millisecond)

			require.NoError(t, child.Process.Signal(sig))
			assert.Eventually(t, window.Echoes, time.Minute, time.Millisecond)
			if wantEnd == "" {
				require.NoError(t, child.Process.Kill())
			}
			require.ErrorContains(t, child.Wait(), wantEnd)
			assert.True(t, strings.HasSuffix(window.Close(), "\x1b[A\r\n"), "the view is erased")
		})
	}
}
