package livetest

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// gateway stands before the API server. It records requests, and does what a real server
// does not do on demand.
type gateway struct {
	t          *testing.T
	url        string
	kubeconfig string

	mu       sync.Mutex
	requests []*http.Request
	cuts     []context.CancelFunc
	faults   faults
}

type faults struct {
	// token is the only one that is accepted.
	token string
	// hiddenGroup is left out of discovery.
	hiddenGroup string
	// expired makes watches ask for a resource version that the server no longer has.
	expired bool
	// intercept may answer a request in place of the server, and reports whether it has.
	intercept func(http.ResponseWriter, *http.Request) bool
}

func newGateway(t *testing.T, account *rest.Config) *gateway {
	t.Helper()
	target, err := url.Parse(account.Host)
	require.NoError(t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.ErrorLog = log.New(io.Discard, "", 0)
	proxy.Transport, err = rest.TransportFor(account)
	require.NoError(t, err)
	g := &gateway{t: t, kubeconfig: filepath.Join(t.TempDir(), "kubeconfig"), faults: faults{token: "first"}}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { g.serve(proxy, w, r) }))
	server.EnableHTTP2, server.Config.ErrorLog = true, proxy.ErrorLog
	server.StartTLS()
	t.Cleanup(server.Close)
	g.url = server.URL
	g.writeKubeconfig("first", "here")
	return g
}

// writeKubeconfig has the contexts "here", and "elsewhere" with a token that is never accepted.
func (g *gateway) writeKubeconfig(token, current string) {
	cfg := api.NewConfig()
	cfg.Clusters["here"] = &api.Cluster{Server: g.url, InsecureSkipTLSVerify: true}
	for name, token := range map[string]string{"here": token, "elsewhere": "foreign"} {
		cfg.AuthInfos[name] = &api.AuthInfo{Token: token}
		cfg.Contexts[name] = &api.Context{Cluster: "here", AuthInfo: name}
	}
	cfg.CurrentContext = current
	require.NoError(g.t, clientcmd.WriteToFile(*cfg, g.kubeconfig))
}

func isWatch(r *http.Request) bool { return r.URL.Query().Has("watch") }
func isList(r *http.Request) bool  { return r.URL.Query().Has("limit") }

func (g *gateway) serve(server http.Handler, w http.ResponseWriter, r *http.Request) {
	ctx, cut := context.WithCancel(r.Context())
	defer cut()
	g.mu.Lock()
	g.requests = append(g.requests, r)
	if isWatch(r) {
		g.cuts = append(g.cuts, cut)
	}
	faults := g.faults
	g.mu.Unlock()
	if r.Header.Get("Authorization") != "Bearer "+faults.token {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	if faults.intercept != nil && faults.intercept(w, r) {
		return
	}
	r = r.Clone(ctx)
	r.Header.Del("Authorization")
	if query := r.URL.Query(); isWatch(r) && faults.expired {
		query.Set("resourceVersion", "1")
		r.URL.RawQuery = query.Encode()
	}
	if r.URL.Path != "/apis" || faults.hiddenGroup == "" {
		server.ServeHTTP(w, r)
		return
	}
	answer := httptest.NewRecorder()
	r.Header.Del("Accept-Encoding")
	server.ServeHTTP(answer, r)
	var list metav1.APIGroupList
	if err := json.NewDecoder(bytes.NewReader(answer.Body.Bytes())).Decode(&list); err != nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	list.Groups = slices.DeleteFunc(list.Groups, func(group metav1.APIGroup) bool { return group.Name == faults.hiddenGroup })
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(list) // the client notices
}

// intercept leaves the open watches alone.
func (g *gateway) intercept(answer func(http.ResponseWriter, *http.Request) bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.faults.intercept = answer
}

// disturb sets the faults, and cuts the open watches.
func (g *gateway) disturb(f faults) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.faults = f
	for _, cut := range g.cuts {
		cut()
	}
}

// asked are the requests so far of some sort.
func (g *gateway) asked(sort func(*http.Request) bool) []*http.Request {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(g.requests), func(r *http.Request) bool { return !sort(r) })
}

// idle returns after the command has asked for the APIs twice more, which takes over three intervals.
func (g *gateway) idle() {
	g.t.Helper()
	isDiscovery := func(r *http.Request) bool { return r.URL.Path == "/apis" }
	before := len(g.asked(isDiscovery))
	require.Eventually(g.t, func() bool { return len(g.asked(isDiscovery)) >= before+2 }, patience, tick)
}

func (g *gateway) start(args string) *waittest.Run {
	if !strings.Contains(args, "--request-timeout") {
		args += " --request-timeout 1h" // or a loaded machine looks like a server that has stopped
	}
	return waittest.Start(g.t, plugin.Main, nil, append(strings.Fields(args), "--kubeconfig", g.kubeconfig)...)
}
