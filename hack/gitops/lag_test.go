package gitops

import (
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
}

type valve struct{ closed atomic.Bool }

// hold closes the valve, until the end of the test at most.
func (v *valve) hold(t *testing.T) {
	v.closed.Store(true)
	t.Cleanup(v.release)
}

func (v *valve) release() { v.closed.Store(false) }

func (v *valve) pass(ctx context.Context) {
	for v.closed.Load() && ctx.Err() == nil {
		time.Sleep(10 * time.Millisecond)
	}
}

// heldBody delivers what it has read once pass returns.
type heldBody struct {
	io.ReadCloser
	pass func()
}

func (b heldBody) Read(data []byte) (int, error) {
	defer b.pass()
	return b.ReadCloser.Read(data)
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
			l.delayCompletion(r.Out)
		},
		ModifyResponse: l.delayJobs,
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

func (l *lag) delayJobs(response *http.Response) error {
	request := response.Request
	if path.Base(request.URL.Path) == "jobs" && request.URL.Query().Has("watch") {
		response.Body = heldBody{response.Body, func() { l.jobs.pass(request.Context()) }}
	}
	return nil
}

func (l *lag) delayCompletion(request *http.Request) {
	if request.Method != http.MethodPost || path.Base(request.URL.Path) != "events" {
		return
	}

	event, _ := io.ReadAll(request.Body) // the server refuses one that is cut off
	request.Body = io.NopCloser(bytes.NewReader(event))
	if bytes.Contains(event, []byte("OperationCompleted")) {
		l.completion.pass(request.Context())
	}
}
