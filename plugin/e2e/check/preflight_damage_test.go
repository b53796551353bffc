package check

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/pem"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

var damagedShare = flag.Float64("damaged-share", 0.1, "share of the faulty answers that TestDamageDoesNotOpenAPreflight tries")

const hookPool = `apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: web, namespace: prod}
spec:
  clusterName: shop
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.32.4
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: web}
`

const hookTemplate = `apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DockerMachineTemplate
metadata: {name: web, namespace: prod}
spec: {template: {spec: {}}}
`

const hookUnit = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: pools, namespace: flux-system}
spec: {path: ./pools, sourceRef: {kind: GitRepository, name: fleet}}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: flux-system}
status: {artifact: {revision: "main@sha1:abc", url: "%s/artifact", digest: "sha256:%x"}}
`

const hookApplication = `{"metadata": {"name": "pools", "namespace": "argocd"},
	"spec": {"source": {"path": "pools"}, "destination": {"name": "in-cluster", "namespace": "prod"}},
	"status": {"operationState": {"phase": "Running", "syncResult": {"revision": "abc", "source": {"path": "pools"}}}}}`

// hookScene is a cluster with one pool, and a Flux source and an Argo CD that deliver the same manifests.
type hookScene struct {
	cluster    *fakekube.Server
	kubeconfig string
	args       map[string][]string
	// requested has the path of each request so far, and faults the handlers that answer in place of a server.
	requested, faults sync.Map
}

func newHookScene(t *testing.T, manifests ...string) *hookScene {
	cluster := fakekube.New(t)
	cluster.Kinds = append(cluster.Kinds,
		fakekube.Kind{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Resource: "kustomizations", Kind: "Kustomization"},
		fakekube.Kind{Group: "source.toolkit.fluxcd.io", Version: "v1", Resource: "gitrepositories", Kind: "GitRepository"},
		fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "dockermachinetemplates", Kind: "DockerMachineTemplate"})
	artifact := hookArtifact(t, strings.Join(manifests, "---\n"))
	cluster.Add(t, strings.Join([]string{hookPool, hookTemplate, fmt.Sprintf(hookUnit, cluster.URL, sha256.Sum256(artifact))}, "---\n"))

	var quoted []string
	for _, manifest := range manifests {
		if converted, err := yaml.YAMLToJSON([]byte(manifest)); err == nil {
			manifest = string(converted)
		}
		quoted = append(quoted, fmt.Sprintf("%q", manifest))
	}
	routes := http.NewServeMux()
	routes.Handle("/", cluster)
	routes.Handle("/artifact", replying(http.StatusOK, string(artifact)))
	routes.Handle("/api/v1/applications/", replying(http.StatusForbidden, ""))
	routes.Handle("/api/v1/applications/pools", replying(http.StatusOK, hookApplication))
	routes.Handle("/api/v1/applications/pools/manifests", replying(http.StatusOK, fmt.Sprintf(`{"manifests": [%s]}`, strings.Join(quoted, ","))))

	s := &hookScene{cluster: cluster, kubeconfig: cluster.Kubeconfig(t, "default", "management")}
	cluster.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.requested.Store(r.URL.Path, true)
		fault, _ := s.faults.Load(r.URL.Path)
		if handler, found := fault.(http.Handler); found {
			handler.ServeHTTP(w, r)
			return
		}
		routes.ServeHTTP(w, r)
	})

	argo := httptest.NewTLSServer(cluster.Config.Handler)
	t.Cleanup(argo.Close)
	dir := t.TempDir()
	fixture.Unpack(t, dir, "-- token --\nof-the-test\n-- ca --\n"+string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: argo.Certificate().Raw})))
	s.args = map[string][]string{
		"flux":   {"--kustomization"},
		"argocd": {"--argocd-server", argo.URL, "--argocd-token-file", filepath.Join(dir, "token"), "--argocd-ca-file", filepath.Join(dir, "ca"), "--application"},
	}
	return s
}

func replying(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}
}

func hookArtifact(t *testing.T, manifest string) []byte {
	dir := t.TempDir()
	fixture.Unpack(t, dir, "-- pools/web.yaml --\n"+manifest)

	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	archive := tar.NewWriter(zipped)
	require.NoError(t, errors.Join(archive.AddFS(os.DirFS(dir)), archive.Close(), zipped.Close()))
	return out.Bytes()
}

func (s *hookScene) run(t *testing.T, tool string, nameAndFlags ...string) program.Result {
	return program.RunLive(t, s.kubeconfig, slices.Concat([]string{"preflight", tool}, s.args[tool], nameAndFlags)...)
}

func (s *hookScene) paths() []string {
	var out []string
	for path := range s.requested.Range {
		out = append(out, fmt.Sprint(path))
	}
	slices.Sort(out)
	return out
}

func assertNoPlainPass(t *testing.T, got program.Result, damage string) {
	t.Helper()
	if first, _, _ := strings.Cut(got.Stdout, "\n"); got.Code == 0 {
		assert.Contains(t, first, "not evaluated", damage)
	}
}

// A blocked sync must not pass because its manifest, its name or the answer to one request is damaged.
func TestDamageDoesNotOpenAPreflight(t *testing.T) {
	upgrade := strings.Replace(hookPool, "v1.32.4", "v1.32.9", 1)
	faults := map[string]http.Handler{
		"refused":    replying(http.StatusForbidden, ""),
		"expired":    replying(http.StatusUnauthorized, ""),
		"empty":      replying(http.StatusOK, ""),
		"blank":      replying(http.StatusOK, "{}"),
		"unparsable": replying(http.StatusOK, `{"items": [`),
	}

	for _, tool := range []string{"flux", "argocd"} {
		t.Run(tool, func(t *testing.T) {
			s := newHookScene(t, upgrade)
			whole := s.run(t, tool, "pools")
			require.Equal(t, 1, whole.Code, whole.Stdout+whole.Stderr)
			require.Contains(t, whole.Stdout, "rolls 3 machines")

			random := rand.New(rand.NewPCG(7, 1))
			for _, path := range s.paths() {
				for _, name := range slices.Sorted(maps.Keys(faults)) {
					if random.Float64() >= *damagedShare && !strings.HasSuffix(path, "/prod/machinedeployments") {
						continue
					}
					s.faults.Store(path, faults[name])
					assertNoPlainPass(t, s.run(t, tool, "pools"), fmt.Sprint(path, " is ", name))
					s.faults.Clear()
				}
			}
			assert.Equal(t, 2, s.run(t, tool, "polos").Code)

			for _, manifest := range []string{
				"", upgrade + `broken: {"[`, upgrade[:len(upgrade)/2],
				strings.Replace(upgrade, "kind:", "knid:", 1), strings.Replace(upgrade, "x-k8s", "xk8s", 1),
			} {
				assertNoPlainPass(t, newHookScene(t, manifest).run(t, tool, "pools"), manifest)
			}
		})
	}
}

func TestAPreflightWithoutPoolsIsNotComplete(t *testing.T) {
	for _, tool := range []string{"flux", "argocd"} {
		s := newHookScene(t, "{apiVersion: v1, kind: ConfigMap, metadata: {name: dns, namespace: prod}}")
		assert.Regexp(t, `^PASSED: .*: rollouts were not evaluated\n  the revision has no pools\n`, s.run(t, tool, "pools").Stdout)
		assert.Equal(t, 3, s.run(t, tool, "pools", "--require-complete").Code)

		templates := newHookScene(t, hookTemplate).run(t, tool, "pools", "--require-complete")
		assert.Zero(t, templates.Code, templates.Stdout)
	}
}

func TestEveryFormOfAnEmptyListIsRead(t *testing.T) {
	s := newHookScene(t, hookPool)
	s.run(t, "flux", "pools")
	paths := s.paths()
	pools := slices.IndexFunc(paths, func(path string) bool { return strings.HasSuffix(path, "/prod/machinedeployments") })
	require.GreaterOrEqual(t, pools, 0)

	for body, code := range map[string]int{`{"items": null}`: 0, `{"kind": "MachineDeploymentList"}`: 0, `{"kind": "Status"}`: 2} {
		s.faults.Store(paths[pools], replying(http.StatusOK, body))
		got := s.run(t, "flux", "pools")
		assert.Equal(t, code, got.Code, body+got.Stdout+got.Stderr)
	}
}

// TestDamageCoversEveryFileFlag in package cases lists these flags.
func TestDamagedFilesOfAPreflight(t *testing.T) {
	s := newHookScene(t, hookPool)
	dir := t.TempDir()
	fixture.Unpack(t, dir, "-- failed --\nerror: You must be logged in to the server (Unauthorized)\n")

	for tool, flags := range map[string][]string{
		"argocd": {"--argocd-ca-file=", "--argocd-token-file=", "--baseline="},
		"flux":   {"--baseline=", "--source=https://git.example.com/a="},
	} {
		require.Zero(t, s.run(t, tool, "pools").Code)
		for _, flag := range flags {
			for _, name := range []string{"missing", "failed"} {
				if name == "failed" && strings.HasPrefix(flag, "--source") {
					continue // it names a folder or a chart
				}
				got := s.run(t, tool, "pools", flag+filepath.Join(dir, name))
				assert.Equal(t, 2, got.Code, "%s %s%s: %s", tool, flag, name, got.Stdout)
			}
		}
	}
}
