package explain

import (
	"bytes"
	"fmt"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// exporter serves the gauges of the last poll. It keeps their text, not the pools.
type exporter struct {
	server  *http.Server
	address net.Addr
	// page is nil until the first poll has ended.
	page     atomic.Pointer[[]byte]
	lastRead time.Time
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
	// It stays ready while the cluster cannot be read, so that Prometheus learns of that.
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) { e.current(w) })
	e.server = &http.Server{Handler: mux, ReadHeaderTimeout: 10 * time.Second, WriteTimeout: time.Minute, IdleTimeout: 5 * time.Minute}
	go func() { _ = e.server.Serve(listener) }() // it returns when the server is closed
	return e, nil
}

// current is the page. Without one, it answers the request with an error.
func (e *exporter) current(w http.ResponseWriter) *[]byte {
	page := e.page.Load()
	if page == nil {
		http.Error(w, "the first read of the cluster has not ended", http.StatusServiceUnavailable)
	}
	return page
}

func (e *exporter) serveMetrics(w http.ResponseWriter, _ *http.Request) {
	if page := e.current(w); page != nil {
		w.Header().Set("Content-Type", metrics.ContentType())
		_, _ = w.Write(*page) // the client notices
	}
}

func (e *exporter) publish(doc *report.Explain) error {
	format, err := report.Lookup("prometheus", doc.Command())
	if err != nil {
		return err
	}
	var page bytes.Buffer
	if err := format.Report(&page, doc, report.Context{}); err != nil {
		return err
	}
	e.lastRead = doc.At
	e.page.Store(new(page.Bytes()))
	return nil
}

// publishFailure withdraws the series of the pools, which are no longer known to be true.
func (e *exporter) publishFailure() error {
	var page bytes.Buffer
	err := metrics.Write(&page, metrics.Reading{Failed: true, At: e.lastRead})
	e.page.Store(new(page.Bytes()))
	return err
}
