package explain

import (
	"bytes"
	"fmt"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
)

// exporter serves Prometheus metrics for the latest poll of the cluster.
type exporter struct {
	server  *http.Server
	address net.Addr
	// latestPoll is nil until the first poll has ended.
	latestPoll         atomic.Pointer[metrics.Poll]
	lastSuccessfulPoll time.Time
}

func startExporter(address string) (*exporter, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("--metrics-address: %w", err)
	}
	e := &exporter{address: listener.Addr()}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /metrics", e.serveMetrics)
	mux.HandleFunc("GET /healthz", func(http.ResponseWriter, *http.Request) {})
	// Stay ready while the cluster cannot be read, so that Prometheus can scrape that fact.
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) { e.latestPollOr503(w) })
	e.server = &http.Server{Handler: mux, ReadHeaderTimeout: 10 * time.Second, WriteTimeout: time.Minute, IdleTimeout: 5 * time.Minute}
	go func() { _ = e.server.Serve(listener) }() // Serve returns when the server is closed.
	return e, nil
}

func (e *exporter) latestPollOr503(w http.ResponseWriter) *metrics.Poll {
	reading := e.latestPoll.Load()
	if reading == nil {
		http.Error(w, "the first read of the cluster has not ended", http.StatusServiceUnavailable)
	}
	return reading
}

func (e *exporter) serveMetrics(w http.ResponseWriter, _ *http.Request) {
	reading := e.latestPollOr503(w)
	if reading == nil {
		return
	}
	var page bytes.Buffer
	if err := metrics.Write(&page, *reading); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", metrics.ContentType())
	_, _ = w.Write(page.Bytes()) // The client notices a failed write.
}

// publish replaces the served metrics with the pools that the filters select, and counts the findings.
func (e *exporter) publish(reading explainrun.Reading) {
	r := &metrics.Poll{At: reading.At, Unreadable: reading.Unreadable, Findings: map[metrics.FindingClass]int{}}
	for _, f := range reading.Findings {
		r.Findings[f]++
	}
	for _, p := range reading.Pools {
		if !p.Shown {
			continue
		}
		p.Context, p.Cluster = display.Clean(p.Context), display.Clean(p.Cluster) // The API server validates the other names.
		r.Pools = append(r.Pools, p.Status)
		for _, f := range p.Findings {
			r.Findings[f]++
		}
	}
	e.lastSuccessfulPoll = r.At
	e.latestPoll.Store(r)
}

// publishFailure withdraws the pools' series, because they may be out of date.
func (e *exporter) publishFailure() {
	e.latestPoll.Store(&metrics.Poll{Failed: true, At: e.lastSuccessfulPoll})
}
