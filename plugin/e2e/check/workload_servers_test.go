package check

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// canary is a plain word, which masking would not recognise.
const canary = "marmalade"

func dumpWithCanary(t *testing.T) string {
	t.Helper()
	return replace(sampleDump(t),
		"{name: main,", "{name: main, command: ["+canary+"], env: [{name: A, value: "+canary+"}],",
		"    ownerReferences:", "    annotations: {note: "+canary+"}\n    ownerReferences:")
}

type server struct {
	*httptest.Server
	requests atomic.Int32
}

// serve fails the test on any request but a get or list.
func serve(t *testing.T, handle http.HandlerFunc) *server {
	t.Helper()
	s := &server{}
	s.Server = httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.requests.Add(1)
		assert.Equal(t, http.MethodGet, r.Method)
		assert.False(t, r.URL.Query().Has("watch"))
		w.Header().Set("Content-Type", "application/json")
		handle(w, r)
	}))
	t.Cleanup(s.Close)
	return s
}

// serveDump lists the objects of a dump, one to a page.
func serveDump(t *testing.T, dump string) *server {
	t.Helper()
	var all unstructured.UnstructuredList
	require.NoError(t, yaml.Unmarshal([]byte(dump), &all))
	byResource := map[string][]unstructured.Unstructured{}
	for _, item := range all.Items {
		resource := strings.ToLower(item.GetKind()) + "s"
		byResource[resource] = append(byResource[resource], item)
	}

	return serve(t, func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "Bearer "+canary, r.Header.Get("Authorization"))
		items := byResource[path.Base(r.URL.Path)]
		if len(items) == 0 {
			http.NotFound(w, r)
			return
		}

		at, _ := strconv.Atoi(r.URL.Query().Get("continue"))
		page := &unstructured.UnstructuredList{Items: items[at : at+1]}
		page.SetAPIVersion(items[0].GetAPIVersion())
		page.SetKind(items[0].GetKind() + "List")
		if at+1 < len(items) {
			page.SetContinue(strconv.Itoa(at + 1))
		}
		assert.NoError(t, json.NewEncoder(w).Encode(page))
	})
}

func (s *server) kubeconfig() string {
	return fmt.Sprintf(`current-context: it
contexts: [{name: it, context: {cluster: it, user: it}}]
clusters: [{name: it, cluster: {server: %q, insecure-skip-tls-verify: true}}]
users: [{name: it, user: {token: %s}}]
`, s.URL, canary)
}

// flag makes the server the only cluster of a run's kubeconfig.
func (s *server) flag(t *testing.T) string {
	t.Helper()
	file := path.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(file, []byte(s.kubeconfig()), 0o600))
	return "--kubeconfig=" + file
}

func serveSecret(t *testing.T, kubeconfig string) *server {
	t.Helper()
	return serve(t, func(w http.ResponseWriter, r *http.Request) {
		assert.Regexp(t, `^/api/v1/namespaces/\w+/secrets/\w+-kubeconfig$`, r.URL.Path)
		assert.NoError(t, json.NewEncoder(w).Encode(corev1.Secret{Data: map[string][]byte{"value": []byte(kubeconfig)}}))
	})
}

func TestNothingSecretReachesAnyOutput(t *testing.T) {
	dump := dumpWithCanary(t)
	shop := serveDump(t, dump)
	management := serveSecret(t, shop.kubeconfig())
	inFolder(t, deployment, upgraded(deployment), dump)

	assert.Zero(t, check(t, management.flag(t)).Code)
	assert.Zero(t, management.requests.Load()+shop.requests.Load(), "without the flag")

	for value, current := range map[string]*server{"shop=dump.yaml": management, "shop=context:it": shop, "from-secrets": management} {
		flags := []string{"--workload", value, current.flag(t), "--token=for-the-management-cluster"}
		assert.Equal(t, blocked, answers(t, check(t, append(flags, "-o", "json")...)))

		for _, format := range program.FormatNames("check") {
			got := check(t, append(flags, "-o", format)...)
			assert.Equal(t, 1, got.Code, "%s %s: %s", value, format, got.Stderr)
			for _, secret := range []string{canary, shop.URL, base64.StdEncoding.EncodeToString([]byte(shop.kubeconfig()))} {
				assert.NotContains(t, got.Stdout+got.Stderr, secret, "%s %s", value, format)
			}
		}
	}
}

func TestUntrustedKubeconfigs(t *testing.T) {
	shop := serveDump(t, sampleDump(t))
	inFolder(t, deployment, upgraded(deployment), "")

	for says, edit := range map[string][]string{
		"has exec":                  {"token:", "exec: {command: ./absent}, token:"},
		"has auth-provider":         {"token:", "auth-provider: {name: oidc}, token:"},
		"has tokenFile":             {"token:", "tokenFile: new.yaml, token:"},
		"has client-certificate":    {"token:", "client-certificate: new.yaml, token:"},
		"has client-key":            {"token:", "client-key: new.yaml, token:"},
		"has certificate-authority": {"server:", "certificate-authority: new.yaml, server:"},
		"cannot be parsed":          {"token:", "["},
		"no valid current context":  {"current-context: it", "current-context: " + canary},
	} {
		management := serveSecret(t, replace(shop.kubeconfig(), edit...))
		got := check(t, "--workload", "from-secrets", management.flag(t), "-o", "json")
		assert.Contains(t, answers(t, got), says)
		assert.NotContains(t, got.Stdout+got.Stderr, canary)
	}
	assert.Zero(t, shop.requests.Load())
}

func TestOtherClustersGoOn(t *testing.T) {
	elsewhere := serveDump(t, sampleDump(t))
	both := deployment + replace(deployment, "shop", "batch")
	inFolder(t, both, upgraded(both), sampleDump(t))

	for says, handle := range map[string]http.HandlerFunc{
		"403 Forbidden; bind the role": func(w http.ResponseWriter, _ *http.Request) { http.Error(w, canary, http.StatusForbidden) },
		"no valid answer":              func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, canary) },
		"302 Found":                    http.RedirectHandler(elsewhere.URL, http.StatusFound).ServeHTTP,
	} {
		got := check(t, "--workload", "shop=dump.yaml", "--workload", "batch=context:it", serve(t, handle).flag(t), "-o", "json")
		assert.Contains(t, answers(t, got), blocked+"\nnot evaluated: the drains of prod/batch")
		assert.Contains(t, answers(t, got), says)
		assert.NotContains(t, got.Stdout+got.Stderr, canary)
	}
	assert.Zero(t, elsewhere.requests.Load())
}

func TestSilentCluster(t *testing.T) {
	silent := serve(t, func(_ http.ResponseWriter, r *http.Request) {
		select {
		case <-r.Context().Done():
		case <-time.After(20 * time.Second): // an empty answer, before the default timeout
		}
	})
	inFolder(t, deployment, upgraded(deployment), "")
	flags := []string{"--workload", "shop=context:it", silent.flag(t), "--request-timeout=100ms", "-o", "json"}

	got := check(t, flags...)
	assert.Zero(t, got.Code)
	assert.Contains(t, answers(t, got), "does not answer in time")
	assert.NotZero(t, check(t, append(flags, "--require-complete")...).Code)
}
