// Package waittest runs a command that follows pools beside a test, which changes the
// cluster step by step and asks after each step whether the command is still running.
package waittest

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log"
	"math"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/wallclock"
)

// Main runs the program, as plugin.Main does.
type Main func(ctx context.Context, argv []string, in io.Reader, out, errOut io.Writer) int

// Cluster is a test's API server, with a transport that authenticates to it.
type Cluster struct {
	URL       string
	Transport http.RoundTripper
	// Lockstep holds each poll at its list of Clusters until the test waits for the command.
	// That saves polls, and gives the command lists from before and after a step.
	Lockstep bool
	// Watch lets the command watch. Otherwise that is forbidden, so that it polls and its
	// readings can be counted.
	Watch bool
	// Clock replaces the real time for a command that runs in the test's process.
	Clock *Clock
}

// Run is a running command.
type Run struct {
	// Interrupt does what Ctrl-C does.
	Interrupt context.CancelFunc

	t       testing.TB
	watches bool
	polls   atomic.Int64
	// allowed is the last poll that may go on in lockstep.
	allowed atomic.Int64
	ended   chan struct{}
	code    int

	mu     sync.Mutex
	output bytes.Buffer
}

// patience is long, because it passes only when a test fails.
const patience = 5 * time.Minute

// Start runs a command through a proxy that counts its polls. Without a cluster, the
// arguments name one, and Running cannot be used.
func Start(t testing.TB, main Main, cluster *Cluster, args ...string) *Run {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	r := &Run{Interrupt: cancel, t: t, ended: make(chan struct{})}
	argv := append([]string{"kubectl-rollout_pin"}, args...)
	argv = append(argv, "--cache-dir", t.TempDir())
	if cluster != nil {
		r.watches = cluster.Watch
		argv = append(argv, "--kubeconfig", os.DevNull, "--server", r.proxy(cluster), "--request-timeout", "1h")
		if cluster.Clock != nil {
			ctx = wallclock.With(ctx, cluster.Clock.Now)
		}
	}
	go func() {
		defer close(r.ended)
		r.code = main(ctx, argv, bytes.NewReader(nil), r, r)
	}()
	t.Cleanup(func() {
		cancel()
		<-r.ended
	})
	return r
}

func (r *Run) proxy(cluster *Cluster) string {
	target, err := url.Parse(cluster.URL)
	require.NoError(r.t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, proxy.ErrorLog = cluster.Transport, log.New(io.Discard, "", 0)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		if request.Method != http.MethodGet {
			r.t.Errorf("the command writes: %s %s", request.Method, request.URL)
		}
		if request.URL.Query().Has("watch") && !cluster.Watch {
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(http.StatusForbidden)
			_, _ = io.WriteString(w, `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "Forbidden", "code": 403}`)
			return
		}
		if path.Base(request.URL.Path) == "clusters" {
			poll := r.polls.Add(1)
			for cluster.Lockstep && poll > r.allowed.Load() && request.Context().Err() == nil {
				time.Sleep(10 * time.Millisecond)
			}
		}
		proxy.ServeHTTP(w, request)
	}))
	r.t.Cleanup(server.Close)
	return server.URL
}

// Write takes both output streams.
func (r *Run) Write(text []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.output.Write(text)
}

// Output is what the command has printed so far.
func (r *Run) Output() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.output.String()
}

// Warnings are those of the output, but for the one that the proxy causes.
func (r *Run) Warnings() []string {
	var out []string
	for line := range strings.Lines(r.Output()) {
		if strings.HasPrefix(line, "warning:") && !strings.Contains(line, phrase.WatchRefused) {
			out = append(out, line)
		}
	}
	return out
}

// Ended reports whether the command has ended.
func (r *Run) Ended() bool {
	select {
	case <-r.ended:
		return true
	default:
		return false
	}
}

// Running reports whether the command goes on after it has read the present state twice,
// which is what wait needs to succeed.
func (r *Run) Running() bool {
	r.t.Helper()
	require.False(r.t, r.watches, "a command that watches has no polls to count: wait until it prints the state")
	third := r.polls.Load() + 3
	r.allowed.Store(third - 1)
	r.await("three polls", func() bool { return r.polls.Load() >= third })
	return !r.Ended()
}

// Prints waits for a text in the output.
func (r *Run) Prints(text string) {
	r.t.Helper()
	r.Until(text, func() bool { return strings.Contains(r.Output(), text) })
}

// PrintsLine waits for a line that has all the parts, in any order.
func (r *Run) PrintsLine(parts ...string) {
	r.t.Helper()
	r.Until(fmt.Sprintf("a line with %q", parts), func() bool { return len(LinesWith(r.Output(), parts...)) > 0 })
}

// LinesWith returns the lines of a text that have all the parts.
func LinesWith(text string, parts ...string) []string {
	var lines []string
	for line := range strings.Lines(text) {
		isMissing := func(part string) bool { return !strings.Contains(line, part) }
		if !slices.ContainsFunc(parts, isMissing) {
			lines = append(lines, line)
		}
	}
	return lines
}

// Until waits for a condition, and fails if the command ends without it.
func (r *Run) Until(what string, holds func() bool) {
	r.t.Helper()
	r.allowed.Store(math.MaxInt64)
	r.await(what, holds)
	if r.Ended() {
		require.True(r.t, holds(), "the command ended without %s:\n%s", what, r.Output())
	}
}

// Exits waits for the end of the command, and requires its exit code.
func (r *Run) Exits(code int) {
	r.t.Helper()
	r.allowed.Store(math.MaxInt64)
	r.await("the end", r.Ended)
	require.Equal(r.t, code, r.code, r.Output())
}

// await returns when something is so, or the command has ended.
func (r *Run) await(what string, so func() bool) {
	r.t.Helper()
	for deadline := time.Now().Add(patience); !so() && !r.Ended(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			r.t.Fatalf("timed out waiting for %s:\n%s", what, r.Output())
		}
	}
}
