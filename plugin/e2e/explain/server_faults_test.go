package explain

import (
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// faults are what an API server or the way to it does to a request. They answer
// themselves, or return false to let the request through.
var faults = map[string]func(w http.ResponseWriter, r *http.Request, nth int32) bool{
	"slow": func(http.ResponseWriter, *http.Request, int32) bool {
		time.Sleep(200 * time.Millisecond)
		return false
	},
	"too many requests, once": func(w http.ResponseWriter, _ *http.Request, nth int32) bool {
		if nth > 1 {
			return false
		}
		w.Header().Set("Retry-After", "1")
		w.WriteHeader(http.StatusTooManyRequests)
		return true
	},
	"too many requests, for ever": func(w http.ResponseWriter, _ *http.Request, _ int32) bool {
		w.WriteHeader(http.StatusTooManyRequests)
		return true
	},
	"internal error": func(w http.ResponseWriter, _ *http.Request, _ int32) bool {
		w.WriteHeader(http.StatusInternalServerError)
		return true
	},
	"connection reset": func(w http.ResponseWriter, _ *http.Request, _ int32) bool {
		conn, _, err := w.(http.Hijacker).Hijack()
		if err == nil {
			_ = conn.(*net.TCPConn).SetLinger(0)
			_ = conn.Close()
		}
		return true
	},
	"half a page": func(w http.ResponseWriter, _ *http.Request, _ int32) bool {
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Content-Length", "4096")
		_, _ = w.Write([]byte(`{"kind":"List","apiVersion":"v1","metadata":{"resourceVersion":"1"},"items":[`))
		return true
	},
	"a page that ends early": func(w http.ResponseWriter, _ *http.Request, _ int32) bool {
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte(`{"kind":"List","apiVersion":"v1","metadata":{"resourceVersion":"1"},"items":[{"metadata":`))
		return true
	},
	"a page of something else": func(w http.ResponseWriter, _ *http.Request, _ int32) bool {
		_, _ = w.Write([]byte("<html>please log in</html>"))
		return true
	},
}

// TestFaultyServer: whatever happens to a list, the answer is the whole one or
// none. A report that lacks something without saying so would be worse.
func TestFaultyServer(t *testing.T) {
	whole := program.RunLive(t, fixture.DemoServer(t).Kubeconfig(t, "", "east"), demoArgs...)
	require.Zero(t, whole.Code, whole.Stderr)
	for name, fault := range faults {
		for _, resource := range []string{"nodepools", "machinedeployments", "secrets"} {
			t.Run(name+"/"+resource, func(t *testing.T) {
				var count atomic.Int32
				s := fixture.DemoServer(t)
				s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if strings.HasSuffix(r.URL.Path, "/"+resource) && fault(w, r, count.Add(1)) {
						return
					}
					s.ServeHTTP(w, r)
				}))
				t.Cleanup(s.Close)
				got := program.RunLive(t, s.Kubeconfig(t, "", "east"), append(demoArgs, "--request-timeout", "20s")...)
				require.Positive(t, count.Load())
				if got.Code == program.ExitOK {
					assert.Equal(t, whole.Stdout, got.Stdout)
					return
				}
				assert.Equal(t, program.ExitFailed, got.Code)
				assert.Empty(t, got.Stdout)
				assert.Contains(t, got.Stderr, resource)
			})
		}
	}
}
