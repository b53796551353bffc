package explain

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// player serves the steps of a recorded history as a cluster.
type player struct {
	t       *testing.T
	history recordedHistory
	server  *fakekube.Server
}

func newPlayer(t *testing.T, name string) player {
	t.Helper()
	t.Setenv("CI", "")
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "1")

	h := readHistories(t)[name]
	return player{t: t, history: h, server: h.serve(t, h.Steps[0])}
}

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)

// serve starts a server with the objects of a step, each kind in its recorded API version. All times are moved
// so that the step happens now, because a watch reads the real clock.
func (h recordedHistory) serve(t *testing.T, s step) *fakekube.Server {
	t.Helper()
	age := time.Since(s.time(t))
	moveToPresent := func(recorded string) string {
		at, err := time.Parse(time.RFC3339, recorded)
		require.NoError(t, err)
		return at.Add(age).Format(time.RFC3339)
	}

	server := fakekube.New(t)
	for _, i := range s.Objects {
		var o struct{ APIVersion, Kind string }
		require.NoError(t, json.Unmarshal(h.recording.Objects[i], &o))
		if group, version, hasGroup := strings.Cut(o.APIVersion, "/"); hasGroup {
			server.Kinds = slices.DeleteFunc(server.Kinds, func(k fakekube.Kind) bool { return k.Group == group && (k.Kind == o.Kind || k.Version != version) })
			server.Kinds = append(server.Kinds, fakekube.Kind{Group: group, Version: version, Resource: strings.ToLower(o.Kind) + "s", Kind: o.Kind})
		}
		server.Add(t, timestamp.ReplaceAllStringFunc(string(h.recording.Objects[i]), moveToPresent))
	}
	return server
}

func (p player) play(number int) {
	p.server.Replace(p.history.serve(p.t, p.history.Steps[number]))
}

// liveCommand is a command that follows the pool on a pseudo-terminal.
type liveCommand struct {
	*waittest.Run
	window *terminal.Terminal
}

func (p player) start(args ...string) liveCommand {
	window := terminal.Open(p.t, 80, 30)
	main := func(ctx context.Context, argv []string, in io.Reader, _, _ io.Writer) int {
		return plugin.Main(ctx, argv, in, window.Device, window.Device)
	}
	cluster := &waittest.Cluster{URL: p.server.URL, Transport: http.DefaultTransport}
	args = append(args, "np/"+p.history.Pool, "-n", "clusters", "--interval", "1s")
	return liveCommand{waittest.Start(p.t, main, cluster, args...), window}
}

func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

// shows waits until the live view, with single spaces between its words, matches a pattern.
func (c liveCommand) shows(pattern string) {
	wanted := regexp.MustCompile(pattern)
	c.Until("a view that matches "+pattern, func() bool { return wanted.MatchString(unwrapped(terminal.LiveView(c.window.Output()))) })
}

// printedLines closes the terminal of a command that has ended, and returns what stays on it.
func (c liveCommand) printedLines(t *testing.T) string {
	t.Helper()
	assert.True(t, c.window.Echoes())
	lines := terminal.WithoutErasedFrames(c.window.Close())
	assert.NotContains(t, lines, "\x1b", "every frame is erased before any other output")
	return unwrapped(lines)
}

func TestLiveViewOfAnUpgradeInPlace(t *testing.T) {
	p := newPlayer(t, "failure-same-haproxy")
	watch := p.start("explain", "-w")
	watch.shows(`clusters/\S+ Healthy`)
	assert.False(t, watch.window.Echoes())

	p.play(2)
	wait := p.start("wait", "--keep-waiting")
	for _, view := range []struct {
		step    int
		pattern string
	}{
		{2, `Progressing.*Change: 4.22.3 -> 4.22.8 .*0 up to date, 4 outdated.*host-1 4.22.3 no running`},
		{5, `is probably rebooting.*host-1 4.22.3 no rebooting`},
		{7, `1 up to date, 3 outdated.* 4.22.8 yes running`},
		{9, `Stuck.*1 up to date, 3 outdated.*Node host-2 has failed.*host-2 4.22.3 no update failed`},
		{12, `Progressing.*2 up to date, 2 outdated`},
	} {
		p.play(view.step)
		watch.shows(view.pattern)
		wait.shows(view.pattern)
	}

	p.play(20)
	watch.shows(`Healthy.*4 of 4 machines are available and up to date`)
	wait.Exits(0)
	watch.Interrupt()
	watch.Exits(0)
	for _, command := range []liveCommand{watch, wait} {
		lines := command.printedLines(t)
		assert.Regexp(t, `1 of 4 machines done.*Stuck.*host-2.*Progressing.*Healthy`, lines)
		assert.NotContains(t, lines, "3 of 4 machines done", "the failure does not raise the count")
	}
}

func TestLiveViewOfARevertInPlace(t *testing.T) {
	p := newPlayer(t, "revert-after-failure")
	p.play(9)
	watch := p.start("explain", "-w")
	watch.shows(`Stuck`)

	p.play(14)
	watch.shows(`Healthy.*4 of 4 machines are available\. .*taken back.*release 4.22.8, on at least 1 node`)
	watch.Interrupt()
	watch.Exits(0)
	assert.Regexp(t, `becomes Healthy.*taken back`, watch.printedLines(t))
}
