package livetest

import (
	"io"
	"net/http"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
)

// timeOut answers a watch as kube-apiserver does when its cache cannot catch up with etcd.
func timeOut(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "application/json")
	_, _ = io.WriteString(w, `{"type": "ERROR", "object": {"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "Timeout", "code": 504}}`)
}

// machineOf gives the pool east-md a Machine of a kind, which the command reads as a single object.
func (h *hosted) machineOf(kind string) (isGet func(*http.Request) bool) {
	h.addCluster("east")
	machine := h.named("cluster.x-k8s.io/v1beta2", "Machine", "east-0")
	require.NoError(h.t, h.client.Patch(h.t.Context(), machine, h.mergePatch("spec: {infrastructureRef: {kind: "+kind+"}}")))
	h.install("infrastructure", kind, "east-0")
	return func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, strings.ToLower(kind)+"s/east-0") }
}

func testWatchesThatNeedAVersion(t *testing.T, h *hosted) {
	isGet := h.machineOf("BarnMachine")
	g := newGateway(t, h.account)
	g.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		if !isWatch(r) || r.URL.Query().Has("resourceVersion") {
			return false
		}
		timeOut(w)
		return true
	})
	run := g.start("explain md/east-md --watch -n old-etcd --interval 1s")
	run.Prints("Progressing")
	g.idle()

	gets := len(g.asked(isGet))
	require.NotZero(t, gets)
	g.idle()
	assert.Len(t, g.asked(isGet), gets, "the object is polled")
	assert.NotContains(t, run.Output(), "warning")
}

func testFailingWatch(t *testing.T, h *hosted) {
	h.machineOf("LoftMachine")
	g := newGateway(t, h.account)
	g.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		if !isWatch(r) || path.Base(r.URL.Path) != "loftmachines" {
			return false
		}
		timeOut(w)
		return true
	})
	run := g.start("explain md/east-md --watch -n failing --interval 1s")
	run.PrintsLine(phrase.WatchRefused, "loftmachines.infrastructure.cluster.x-k8s.io")
	g.idle()
	assert.Equal(t, 1, strings.Count(run.Output(), "warning:"), run.Output())
}

func testThrottledRenewal(t *testing.T, h *hosted) {
	ofPools := func(r *http.Request) bool { return path.Base(r.URL.Path) == "nodepools" }
	var watches atomic.Int64
	g := newGateway(t, h.account)
	g.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		if !isWatch(r) || !ofPools(r) {
			return false
		}
		switch watches.Add(1) {
		case 1: // it ends as at its timeout
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, `{"type": "BOOKMARK", "object": {"metadata": {"resourceVersion": "`+r.URL.Query().Get("resourceVersion")+`"}}}`)
		case 2, 3: // without Retry-After, client-go does not try again by itself
			w.WriteHeader(http.StatusTooManyRequests)
		default:
			return false
		}
		return true
	})
	run := g.start("explain --watch -o json -n throttled --interval 1s")
	awaitState(t, run, "workers", "Healthy")
	require.NoError(t, h.client.Delete(t.Context(), h.object("NodePool")))
	awaitState(t, run, "workers", gone)

	requests := g.asked(ofPools)
	require.Len(t, requests, 5, "one list and four watches")
	for _, r := range requests[2:] {
		assert.Equal(t, requests[1].URL.Query().Get("resourceVersion"), r.URL.Query().Get("resourceVersion"))
	}
	assert.NotRegexp(t, "error|warning", run.Output())
}

// testWaitWhileThrottled has a server that answers every watch of NodePools with 429.
func testWaitWhileThrottled(t *testing.T, h *hosted) {
	ofPools := func(r *http.Request) bool { return path.Base(r.URL.Path) == "nodepools" }
	isListOfPools := func(r *http.Request) bool { return ofPools(r) && isList(r) }
	g := newGateway(t, h.account)
	g.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		if !isWatch(r) || !ofPools(r) {
			return false
		}
		w.WriteHeader(http.StatusTooManyRequests)
		return true
	})
	g.start("wait -n throttled-wait --interval 1s").Exits(0)
	require.Len(t, g.asked(isListOfPools), 2, "a success rests on a new list")

	h.edit("NodePool", "spec: {replicas: 3}")
	run := g.start("wait -n throttled-wait --interval 1s")
	run.PrintsLine("warning:", "nodepools.hypershift.openshift.io", "429")
	assert.Len(t, g.asked(isListOfPools), 3, "it backs off, and does not list again")
	assert.False(t, run.Ended(), run.Output())
}

// testStoppedServer keeps every connection open, and answers nothing more.
func testStoppedServer(t *testing.T, h *hosted) {
	g := newGateway(t, h.account)
	run := g.start("explain --watch -n stopped --interval 1s --request-timeout 1m --metrics-address 127.0.0.1:0")
	address := metricsAddress(t, run) + "/metrics"
	eventuallyServes(t, address, "rollout_pin_read_success 1")

	resumed := make(chan struct{})
	g.intercept(func(_ http.ResponseWriter, r *http.Request) bool {
		select {
		case <-resumed:
		case <-r.Context().Done():
		}
		return false
	})
	assert.NotContains(t, eventuallyServes(t, address, "rollout_pin_read_success 0"), "rollout_pin_pool_")
	run.PrintsLine(phrase.ServerSilent, "5s")

	close(resumed)
	eventuallyServes(t, address, "rollout_pin_read_success 1")
	run.Prints(phrase.ServerBack)
}
