package hooks

import (
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func TestMain(m *testing.M) {
	RetryDelay = time.Microsecond
	m.Run()
}

const (
	testToken  = "token-of-the-test"
	runningApp = `{"metadata": {"name": "app"},
		"spec": {"sources": [{"chart": "pool", "targetRevision": "1.x"}, {"path": "hook"}], "syncPolicy": {"automated": {"prune": false}}},
		"status": {"sync": {"revisions": ["9.9.9", "newer"]}, "resources": [{"kind": "Job", "hook": true}, {"kind": "Namespace", "name": "a"}],
			"operationState": {"phase": "Running", "operation": {"sync": {"prune": true, "syncStrategy": {"hook": {"force": true}}}},
				"syncResult": {"revisions": ["1.2.3", "abc"], "sources": [{"chart": "pool"}, {"path": "hook"}]}}}}`
	oneManifest = `{"manifests": ["{\"kind\": \"Job\"}"]}`
)

func runningSync(t *testing.T, trusted bool, handler http.HandlerFunc) (*Sync, error) {
	server := httptest.NewUnstartedServer(handler)
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	var ca []byte
	if trusted {
		ca = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	}
	address, err := ParseServer(server.URL)
	require.NoError(t, err)
	client, err := NewArgoCD(address, "", testToken+"\n", ca)
	require.NoError(t, err)
	return client.RunningSync(t.Context(), types.NamespacedName{Namespace: "team", Name: "app"})
}

// answers serves its bodies in order and repeats the last.
func answers(bodies ...string) http.HandlerFunc {
	var served atomic.Int32
	return func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, bodies[min(int(served.Add(1)), len(bodies))-1])
	}
}

func TestRunningSyncFollowsTheOperation(t *testing.T) {
	serve := answers(strings.Replace(runningApp, `"abc"`, `""`, 1), runningApp, oneManifest, runningApp)
	var requests []string
	sync, err := runningSync(t, true, func(w http.ResponseWriter, r *http.Request) {
		requests = append(requests, r.Header.Get("Authorization")+" "+r.RequestURI)
		serve(w, r)
	})
	require.NoError(t, err)
	require.Contains(t, requests, "Bearer "+testToken+" /api/v1/applications/app/manifests?appNamespace=team&revisions=1.2.3&revisions=abc&sourcePositions=1&sourcePositions=2")
	require.Contains(t, string(sync.Application), `"syncPolicy":{"automated":{"prune":true},"syncOptions":["Force=true"]}`)
	require.Equal(t, "hook", sync.ApprovalsDir)
}

func TestApprovalsDir(t *testing.T) {
	const (
		sharedChart = `{"repoURL": "git", "path": "chart"}`
		remoteChart = `{"repoURL": "charts", "chart": "pool"}`
		hook        = `{"repoURL": "git", "path": "gate/hook", "helm": {"releaseName": "rollout-pin"}}`
	)
	job := func(dir string) string {
		return `{"kind": "Job", "metadata": {"annotations": {"` + ApprovalsDirAnnotation + `": "` + dir + `"}}}`
	}
	for _, c := range []struct {
		name, source, job, wantDir string
		wantRemote                 bool
	}{
		{name: "the hook delivers approvals", source: sharedChart, job: job("approvals/app"), wantDir: "gate/hook/approvals/app"},
		{name: "beside a remote chart", source: remoteChart, job: job("approvals/app"), wantDir: "gate/hook/approvals/app", wantRemote: true},
		{name: "an older hook", source: sharedChart, job: `{"kind": "Job"}`, wantDir: "chart/templates"},
		{name: "an older hook beside a remote chart", source: remoteChart, job: `{"kind": "Job"}`, wantRemote: true},
		{name: "a newer job.yaml in an older chart", source: sharedChart, job: job("__APPROVALS_DIR__"), wantDir: "chart/templates"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var app application
			text := `{"metadata": {"name": "app"}, "spec": {"sources": [` + c.source + `, ` + hook + `]}, "status": {"sourceTypes": ["Helm", "Helm"]}}`
			require.NoError(t, json.Unmarshal([]byte(text), &app))

			sync, err := app.toSync([]string{c.job})
			require.NoError(t, err)
			require.Equal(t, c.wantDir, sync.ApprovalsDir)
			require.Equal(t, c.wantRemote, sync.HasRemoteSources)
		})
	}
}

func TestRunningSyncFailsClosed(t *testing.T) {
	edited := func(from, to string) string { return textedit.First(runningApp, from, to) }
	status := func(code int) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Location", "/login")
			http.Error(w, r.Header.Get("Authorization"), code)
		}
	}
	for want, c := range map[string]struct {
		handler  http.HandlerFunc
		requests int32
	}{
		"401 Unauthorized; the token is invalid": {status(401), 1},
		"403 Forbidden; check":                   {status(403), 1},
		"302 Found":                              {status(302), 1},
		"503 Service Unavailable (gave up":       {status(503), maxAttempts},
		"Application: the answer is empty":       {answers(""), 1},
		"not from the Argo CD API":               {answers("<html>"), 1},
		"no sync operation is running":           {answers(edited("Running", "Failed")), maxAttempts},
		"local manifests":                        {answers(edited(`"prune": true`, `"manifests": ["{}"]`)), 1},
		"uses other sources":                     {answers(edited(`"pool"`, `"other"`)), 1},
		"sourceHydrator":                         {answers(edited(`"spec": {`, `"spec": {"sourceHydrator": {},`)), 1},
		"manifests: the answer is empty":         {answers(runningApp, "{}"), 2},
		"not a Kubernetes object":                {answers(runningApp, `{"manifests": ["null"]}`), 2},
		"changed during the check":               {answers(runningApp, oneManifest, edited("abc", "def")), 3},
		"larger than the limit":                  {func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Length", "999999999") }, 1},
		"incomplete":                             {func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Length", "9") }, maxAttempts},
	} {
		t.Run(want, func(t *testing.T) {
			var requests atomic.Int32
			_, err := runningSync(t, true, func(w http.ResponseWriter, r *http.Request) {
				requests.Add(1)
				c.handler(w, r)
			})
			require.ErrorContains(t, err, want)
			require.NotContains(t, err.Error(), testToken)
			require.Equal(t, c.requests, requests.Load())
		})
	}
}

func TestTokenNeedsVerifiedTLS(t *testing.T) {
	_, err := runningSync(t, false, func(http.ResponseWriter, *http.Request) { t.Error("the request was sent") })
	require.ErrorContains(t, err, "--argocd-ca-file")
	_, err = ParseServer("http://argocd.example.com")
	require.ErrorContains(t, err, "verified TLS")
}

func TestServerName(t *testing.T) {
	server := httptest.NewUnstartedServer(answers("{}"))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	address, err := ParseServer(server.URL)
	require.NoError(t, err)
	get := func(serverName string) error {
		client, err := NewArgoCD(address, serverName, testToken, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
		require.NoError(t, err)
		return client.get(t.Context(), "app", nil, &application{})
	}
	require.NoError(t, get(server.Certificate().DNSNames[0]))
	require.ErrorContains(t, get("argocd-server"), "--argocd-server-name")
}
