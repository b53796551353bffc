package livetest

import (
	"context"
	"io"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// onTerminal is a command that runs on a pseudo-terminal.
type onTerminal struct {
	*waittest.Run
	window *terminal.Terminal
}

func (h *hosted) startOnTerminal(args ...string) onTerminal {
	window := terminal.Open(h.t, 80, 24)
	transport, err := rest.TransportFor(h.account)
	require.NoError(h.t, err)
	main := func(ctx context.Context, argv []string, in io.Reader, _, _ io.Writer) int {
		return plugin.Main(ctx, argv, in, window.Device, window.Device)
	}
	cluster := &waittest.Cluster{URL: h.account.Host, Transport: transport, Watch: true}
	return onTerminal{waittest.Start(h.t, main, cluster, append(args, "-n", h.namespace)...), window}
}

// shows waits until the live view matches a pattern.
func (c onTerminal) shows(pattern string) {
	wanted := regexp.MustCompile("(?s)" + pattern)
	c.Until("a view that matches "+pattern, func() bool { return wanted.MatchString(terminal.LiveView(c.window.Output())) })
}

func TestLiveViewOfADrainThatHangsAndRecovers(t *testing.T) {
	t.Setenv("CI", "")
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "1")
	p := startOwn(t)
	h := p.hosted(t, "view", p.account(t, "operator", "explain-no-secrets", "wait").Config())
	h.watch = true
	h.deliver(h.plainCluster(""), h.deployment("web", "", 2, "v1.33.0"))
	h.counts("web", 3, 2, 3)

	watch, wait := h.startOnTerminal("explain", "md/web", "-w"), h.startOnTerminal("wait", "md/web", "--interval", "200ms")
	pipedWatch, pipedWait := h.start("explain", "md/web", "-w"), h.wait("md/web")
	bothShow := func(pattern string) {
		watch.shows(pattern)
		wait.shows(pattern)
	}
	bothShow(`view/web  Progressing.*2 up to date, 1 outdated.*web-2 .* running`)
	pipedWatch.Prints("Progressing")
	pipedWait.Prints("Progressing")

	header := "Drain not completed yet (started at " + time.Now().Add(-10*time.Minute).UTC().Format(time.RFC3339) + "):\n"
	drain := func(message string) {
		h.mergeStatus("Machine", "web-2", "phase: Deleting, conditions: [%s]", condition("Deleting", "True", "DrainingNode", header+"* Pod payments/ledger-0: "+message))
	}
	setFinalizers := func(list string) {
		require.NoError(t, h.client.Patch(t.Context(), h.get("Machine", "web-2"), h.mergePatch("metadata: {finalizers: "+list+"}")))
	}
	const (
		refusal = "cannot evict pod as it would violate the pod's disruption budget. The disruption budget ledger needs 3 healthy pods and has "
		blocker = "PodDisruptionBudget payments/ledger blocks the drain of web-2"
	)
	setFinalizers("[cluster.x-k8s.io/machine]")
	h.remove(h.manifest("Machine", "web-2", "", ""))
	drain(refusal + "3 currently")
	bothShow(`Progressing.*` + blocker + `.*web-2 .* draining`)
	pipedWatch.Prints(blocker)
	pipedWait.Prints(blocker)

	watch.window.Resize(120, 12)
	drain(refusal + "2 currently")
	watch.shows(blocker + `: the budget needs 3 healthy pods and has 2\.`)

	drain("deletionTimestamp set, but still not removed from the Node")
	bothShow(`waits for pod payments/ledger-0 to terminate.*draining for 1\dm`)

	setFinalizers("null")
	h.counts("web", 2, 2, 2)
	watch.shows(`view/web  Healthy`)
	pipedWatch.Prints("becomes Healthy")
	watch.Interrupt()
	pipedWatch.Interrupt()
	for _, run := range []*waittest.Run{watch.Run, wait.Run, pipedWatch, pipedWait} {
		run.Exits(0)
	}

	for _, history := range []string{terminal.WithoutErasedFrames(watch.window.Close()), terminal.WithoutErasedFrames(wait.window.Close()), pipedWatch.Output(), pipedWait.Output()} {
		assert.NotContains(t, history, "\x1b", "every frame is erased before any other output")
		unwrapped := strings.Join(strings.Fields(history), " ")
		assert.Regexp(t, `view/web Progressing \(2 up to date.*`+blocker+`.* Healthy`, unwrapped)
		assert.Equal(t, 1, strings.Count(unwrapped, blocker), history)
	}
}
