package gitops

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// lag stands between Argo CD and the API server. It delays traffic as a busy server can,
// and never drops or changes any.
type lag struct {
	url, kubeconfig string
	// jobs holds back what a watch of Jobs reports.
	jobs valve
	// completion holds back the Event that the controller writes between the end of a sync and
	// its next look at git.
	completion valve
	// operationRounds counts how often the controller has begun to work on a sync.
	operationRounds atomic.Int64
}

// valve is open while it has no condition.
type valve struct {
	holds atomic.Pointer[func(message []byte) bool]
	// waiting counts the messages that are held back.
	waiting atomic.Int64
}

// isReached reports whether the valve holds a message back.
func (v *valve) isReached() bool { return v.holds.Load() != nil && v.waiting.Load() > 0 }

// hold closes the valve, until the end of the test at most.
func (v *valve) hold(t *testing.T) { v.holdFrom(t, func([]byte) bool { return true }) }

// holdFrom stops a stream at the first message that meets a condition.
func (v *valve) holdFrom(t *testing.T, holds func(message []byte) bool) {
	v.holds.Store(&holds)
	t.Cleanup(v.release)
}

func (v *valve) release() { v.holds.Store(nil) }

func (v *valve) pass(ctx context.Context, message []byte) {
	isHeld := func() bool {
		holds := v.holds.Load()
		return ctx.Err() == nil && holds != nil && (*holds)(message)
	}
	if !isHeld() {
		return
	}
	v.waiting.Add(1)
	defer v.waiting.Add(-1)
	for isHeld() {
		time.Sleep(10 * time.Millisecond)
	}
}

// heldWatch delivers each event, which is one line, once pass returns.
type heldWatch struct {
	io.Closer
	events *bufio.Reader
	pass   func(event []byte)
	passed bytes.Buffer
}

func (w *heldWatch) Read(data []byte) (int, error) {
	if w.passed.Len() == 0 {
		event, err := w.events.ReadBytes('\n')
		if err != nil {
			return 0, err
		}
		w.pass(event)
		w.passed.Write(event)
	}
	return w.passed.Read(data)
}

func startLag(t *testing.T, p *plane) *lag {
	l := &lag{kubeconfig: filepath.Join(t.TempDir(), "kubeconfig")}
	target, err := url.Parse(p.cfg.Host)
	require.NoError(t, err)
	transport, err := rest.TransportFor(p.cfg)
	require.NoError(t, err)

	server := httptest.NewServer(&httputil.ReverseProxy{
		Transport: transport,
		ErrorLog:  log.New(io.Discard, "", 0), // every watch ends with an error
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(target)
			r.Out.Header.Del("Accept-Encoding") // the valves read what passes
			l.countOperationRound(r.Out)
			l.delayCompletion(r.Out)
		},
		ModifyResponse: func(response *http.Response) error {
			reportRefusedStatus(t, response)
			return l.delayJobs(response)
		},
	})
	l.url = server.URL
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})

	require.NoError(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"lag": {Server: server.URL}},
		Contexts:       map[string]*clientcmdapi.Context{"lag": {Cluster: "lag", Namespace: "argocd"}},
		CurrentContext: "lag",
	}, l.kubeconfig))
	return l
}

// reportRefusedStatus fails the test if a policy refuses a patch of an Application, which is how the
// controller writes the status. It starts a sync with an update.
func reportRefusedStatus(t *testing.T, response *http.Response) {
	request := response.Request
	patchesApplication := request.Method == http.MethodPatch && path.Base(path.Dir(request.URL.Path)) == "applications"
	if !patchesApplication || response.StatusCode < http.StatusBadRequest {
		return
	}

	status, _ := io.ReadAll(response.Body) // the client reports one that is cut off
	response.Body = io.NopCloser(bytes.NewReader(status))
	if bytes.Contains(status, []byte(policyPrefix)) {
		t.Errorf("a write of the status was refused: %s", status)
	}
}

func (l *lag) delayJobs(response *http.Response) error {
	request := response.Request
	if path.Base(request.URL.Path) == "jobs" && request.URL.Query().Has("watch") {
		response.Body = &heldWatch{
			Closer: response.Body,
			events: bufio.NewReader(response.Body),
			pass:   func(event []byte) { l.jobs.pass(request.Context(), event) },
		}
	}
	return nil
}

// countOperationRound relies on the controller reading the Application afresh before each round of a sync.
func (l *lag) countOperationRound(request *http.Request) {
	readsApplication := request.Method == http.MethodGet && path.Base(path.Dir(request.URL.Path)) == "applications"
	if readsApplication && strings.HasPrefix(request.UserAgent(), "argocd-application-controller/") {
		l.operationRounds.Add(1)
	}
}

func (l *lag) delayCompletion(request *http.Request) {
	if request.Method != http.MethodPost || path.Base(request.URL.Path) != "events" {
		return
	}

	event, _ := io.ReadAll(request.Body) // the server refuses one that is cut off
	request.Body = io.NopCloser(bytes.NewReader(event))
	if bytes.Contains(event, []byte("OperationCompleted")) {
		l.completion.pass(request.Context(), event)
	}
}
