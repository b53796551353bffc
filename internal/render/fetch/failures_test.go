package fetch

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

// tricklingServer sends one byte of its answer after each pause.
type tricklingServer struct{ pauses []time.Duration }

func (s tricklingServer) RoundTrip(req *http.Request) (*http.Response, error) {
	body, writer := io.Pipe()
	go func() {
		for _, pause := range s.pauses {
			select {
			case <-time.After(pause):
				fmt.Fprint(writer, "x")
			case <-req.Context().Done():
			}
		}
		_ = writer.CloseWithError(req.Context().Err())
	}()
	return &http.Response{Body: body}, nil
}

func TestIdleTimeoutOfABody(t *testing.T) {
	for _, tc := range []struct {
		name       string
		pauses     []time.Duration
		wantOutage bool
	}{
		{name: "slow", pauses: []time.Duration{29 * time.Second, 29 * time.Second, 29 * time.Second}},
		{name: "stalled", pauses: []time.Duration{time.Second, 31 * time.Second}, wantOutage: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://charts.invalid", http.NoBody)
				require.NoError(t, err)
				resp, err := idleTimeoutTransport{base: tricklingServer{tc.pauses}, outages: new(Outages)}.RoundTrip(req)
				require.NoError(t, err)
				defer resp.Body.Close()

				_, err = io.ReadAll(resp.Body)

				_, isOutage := asOutage(err)
				assert.Equal(t, tc.wantOutage, isOutage, err)
			})
		})
	}
}

func TestHangingHostCostsOneTimeout(t *testing.T) {
	isolate(t)
	synctest.Test(t, func(t *testing.T) {
		outages := new(Outages)
		start := time.Now() // of the fake clock
		for _, url := range []string{"https://charts.invalid/a", "https://CHARTS.invalid:443/b", "oci://charts.invalid/c"} {
			c := New(Options{Enabled: true, Outages: outages, Allowed: func(string) bool { return true }})
			c.network = network{dial: func(context.Context, string, string) (net.Conn, error) {
				<-t.Context().Done()
				return nil, net.ErrClosed
			}}
			assert.ErrorContains(t, chartError(t, c, url, "1.x"), "timed out")
		}
		assert.Equal(t, 30*time.Second, time.Since(start))
	})
}

func TestGitReportsProgressWhileItListsRefs(t *testing.T) {
	s := serve(t, newUpstream(t).handler)
	calls := 0

	_, err := git.RunRemote(t.Context(), t.TempDir(), func() { calls++ }, "ls-remote", s.URL+"/fleet.git")

	require.NoError(t, err)
	assert.Positive(t, calls)
}

func TestGitOutageAfterTheFirstRequest(t *testing.T) {
	u := newUpstream(t)
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/git-upload-pack") {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		u.handler(w, r)
	})

	outage, isOutage := asOutage(revisionError(t, online(s), s.URL+"/fleet.git", "main"))

	require.True(t, isOutage)
	assert.ErrorContains(t, outage, "502")
}

func TestFileThatWasFirstTriedAsARepositoryIsNoFailure(t *testing.T) {
	isolate(t)
	mux := http.NewServeMux()
	mux.HandleFunc("/team/app/install", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "kind: List") })
	s := serve(t, mux.ServeHTTP)
	c := online(s)
	assert.ErrorContains(t, revisionError(t, c, s.URL+"/team/app", ""), "not found")
	require.Len(t, c.Failures(), 1)

	_, err := c.File(t.Context(), s.URL+"/team/app/install")

	require.NoError(t, err)
	assert.Empty(t, c.Failures())
}
