package check

import (
	"fmt"
	"net/http"
	"net/http/cgi"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// gitHost serves the repository /platform.git with git's own backend, and its work tree below /raw.
type gitHost struct {
	url, dir string
	requests atomic.Int32
}

func newGitHost(t *testing.T, files string) *gitHost {
	root := t.TempDir()
	h := &gitHost{dir: filepath.Join(root, "platform.git")}
	mux := http.NewServeMux()
	mux.Handle("/raw/", http.StripPrefix("/raw/", http.FileServer(http.Dir(h.dir))))
	mux.Handle("/", &cgi.Handler{Path: realtest.Program(t, "git"), Args: []string{"http-backend"}, Env: []string{"GIT_PROJECT_ROOT=" + root, "GIT_HTTP_EXPORT_ALL=1"}})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h.requests.Add(1)
		mux.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	h.url = server.URL
	h.write(t, h.dir, files)
	fixture.CommitOnMain(t, h.dir)
	return h
}

// write extracts files in txtar format, with the URL of the host in place of HOST.
func (h *gitHost) write(t *testing.T, dir, files string) {
	for _, f := range txtar.Parse([]byte(strings.ReplaceAll(files, "HOST", h.url))).Files {
		name := filepath.Join(dir, f.Name)
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
		require.NoError(t, os.WriteFile(name, f.Data, 0o600))
	}
}

// checkEdit commits files in a new repository, replaces a text in one of them, and runs the gate
// with an empty cache.
func (h *gitHost) checkEdit(t *testing.T, files string, edit [3]string, flags string) program.Result {
	t.Chdir(t.TempDir())
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
	h.write(t, ".", files)
	fixture.CommitOnMain(t, ".")
	text, err := os.ReadFile(edit[0])
	require.NoError(t, err)
	require.Contains(t, string(text), edit[1])
	require.NoError(t, os.WriteFile(edit[0], []byte(strings.ReplaceAll(string(text), edit[1], edit[2])), 0o600))
	h.requests.Store(0)
	return program.RunPiped(t, "", "check -f . --base-ref main --no-rollout --fetch -o json"+flags)
}

func sourcePool(name, version string) string {
	return fmt.Sprintf(`---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: %q, namespace: fleet}
spec:
  clusterName: shop
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: shop
      version: %q
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: web}
`, name, version)
}

func sourceRelease(name, chart, rest string) string {
	return fmt.Sprintf(`---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: %s, namespace: fleet}
spec:
  chart: {spec: {chart: %s, sourceRef: {kind: GitRepository, name: fleet}}}
  %s
`, name, chart, rest)
}

const sourceDeployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: blog, namespace: web}\nspec: {replicas: 2}\n"

var poolChart = `
-- charts/pool/Chart.yaml --
{apiVersion: v2, name: pool, version: 1.0.0}
-- charts/pool/values.yaml --
version: v1.33.0
-- charts/pool/templates/pool.yaml --
` + sourcePool("{{ .Release.Name }}", "{{ .Values.version }}")

const fleetSource = `---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: fleet}
spec: {url: "https://git.example/fleet.git"}
`

func TestOnlyNeededSourcesAreDownloaded(t *testing.T) {
	host := newGitHost(t, `
-- deploy/release.yaml --
`+sourceRelease("from-values", "charts/pool", "valuesFrom: [{kind: ConfigMap, name: local}]")+`
-- deploy/application.yaml --
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: from-file, namespace: fleet}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  source: {repoURL: "https://git.example/fleet.git", path: charts/pool, helm: {valueFiles: [/settings/pool.yaml]}}
-- deploy/values.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: remote, namespace: fleet}
data: {values.yaml: "pool: true"}
-- next/pool.yaml --
`+sourcePool("from-file", "v1.34.0"))
	files := poolChart + `
-- charts/blog/Chart.yaml --
{apiVersion: v2, name: blog, version: 1.0.0}
-- charts/blog/templates/blog.yaml --
` + sourceDeployment + `
-- README.md --
Fleet
-- web/blog.yaml --
` + sourceDeployment + `
-- settings/pool.yaml --
version: v1.33.1
-- flux/values.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: local, namespace: fleet}
data: {values.yaml: "version: v1.33.1"}
-- flux/blog.yaml --
` + sourceRelease("blog", "charts/blog", "values: {title: old}") + `
-- flux/wiki.yaml --
` + sourceRelease("wiki", "charts/blog", "values: {title: old}\n  valuesFrom: [{kind: ConfigMap, name: remote}]") + `
-- flux/sources.yaml --
` + fleetSource + `---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: platform, namespace: fleet}
spec: {url: "HOST/platform.git", ref: {branch: main}}
-- flux/platform.yaml --
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: platform, namespace: fleet}
spec: {path: ./deploy, prune: true, sourceRef: {kind: GitRepository, name: platform}}
`
	for _, c := range []struct {
		name       string
		edit       [3]string
		downloaded bool
		code       int
		says       string
	}{
		{name: "documentation", edit: [3]string{"README.md", "Fleet", "The fleet"}},
		{name: "a workload", edit: [3]string{"web/blog.yaml", "2", "3"}},
		{name: "an add-on", edit: [3]string{"flux/blog.yaml", "old", "new"}},
		{"an add-on with values from the source", [3]string{"flux/wiki.yaml", "old", "new"}, true, program.ExitOK, ""},
		{"values of a unit in the source", [3]string{"flux/values.yaml", "v1.33.1", "v1.33.2"}, true, program.ExitFindings, "from-values"},
		{"a file of a unit in the source", [3]string{"settings/pool.yaml", "v1.33.1", "v1.33.2"}, true, program.ExitFindings, "from-file"},
		{"the unit itself", [3]string{"flux/platform.yaml", "./deploy", "./next"}, true, program.ExitFindings, "v1.34.0"},
		{"a missing branch", [3]string{"flux/sources.yaml", "branch: main", "branch: gone"}, true, program.ExitFindings, "Kustomization fleet/platform was not rendered"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := host.checkEdit(t, files, c.edit, " --changed-only")
			assert.Equal(t, c.code, got.Code, got)
			assert.Contains(t, got.Stdout, c.says)
			assert.Equal(t, c.downloaded, host.requests.Load() > 0, "downloaded")

			whole := program.RunPiped(t, "", "check -f . --base-ref main --no-rollout --fetch -o json")
			assert.Equal(t, c.code, whole.Code, "without --changed-only: %v", whole)
		})
	}
}

func TestRemoteComponents(t *testing.T) {
	const component = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n"
	patch := func(path, value string) string {
		return fmt.Sprintf("- {op: replace, path: %s, value: %s}\n", path, value)
	}
	host := newGitHost(t, `
-- size/kustomization.yaml --
`+component+`components: [../version]
patches: [{path: size.yaml, target: {kind: MachineDeployment}}]
-- size/size.yaml --
`+patch("/spec/replicas", "4")+`
-- version/kustomization.yaml --
`+component+`patches: [{path: version.yaml, target: {kind: MachineDeployment}}]
-- version/version.yaml --
`+patch("/spec/template/spec/version", "v1.33.5"))
	release := func(tag, files string) {
		host.write(t, host.dir, files)
		for _, args := range [][]string{{"-c", "user.name=t", "-c", "user.email=t@example.com", "commit", "-qam", tag, "--allow-empty"}, {"tag", tag}} {
			_, err := git.Run(t.Context(), host.dir, args...)
			require.NoError(t, err)
		}
	}
	release("v1.0.0", "")
	release("v1.1.0", "-- size/size.yaml --\n"+patch("/spec/replicas", "5"))
	release("v2.0.0", "-- version/version.yaml --\n"+patch("/spec/template/spec/version", "v1.33.6"))
	files := `
-- pools/kustomization.yaml --
resources: [pool.yaml]
components: ["HOST/platform.git//size?ref=v1.0.0"]
-- pools/pool.yaml --
` + sourcePool("web", "v1.33.1")
	bump := func(tag string) program.Result {
		return host.checkEdit(t, files, [3]string{"pools/kustomization.yaml", "v1.0.0", tag}, " --changed-only")
	}

	got := bump("v1.1.0")
	assert.Equal(t, program.ExitOK, got.Code, "scaling: %v", got)
	got = bump("v2.0.0")
	assert.Equal(t, program.ExitFindings, got.Code)
	assert.Regexp(t, `(?s)v1\.33\.5.*v1\.33\.6`, got.Stdout)
	got = bump("v9.0.0")
	assert.Equal(t, program.ExitFindings, got.Code)
	assert.Regexp(t, `(?s)its component \S+/platform is remote: [^"]*v9\.0\.0: no such tag.*"subject": "Kustomize/pools"`, got.Stdout)
	assert.NotContains(t, got.Stdout, "v1.33.1", "without the component, the pool would seem to be downgraded")
	got = host.checkEdit(t, files, [3]string{"pools/pool.yaml", "v1.33.1", "v1.33.2"}, "")
	assert.Equal(t, program.ExitOK, got.Code, "the component overrides the edit: %v", got)
}

func TestRemoteGeneratorFiles(t *testing.T) {
	host := newGitHost(t, `
-- v1.0.0/values.yaml --
version: v1.33.1
-- v1.0.1/values.yaml --
version: v1.33.1
owner: shop
-- v2.0.0/values.yaml --
version: v1.33.2
-- v1.0.0/secret.txt --
password
`)
	files := poolChart + `
-- flux/kustomization.yaml --
namespace: fleet
resources: [release.yaml]
generatorOptions: {disableNameSuffixHash: true}
configMapGenerator: [{name: pool, files: ["HOST/raw/v1.0.0/values.yaml"]}]
secretGenerator: [{name: login, files: ["HOST/raw/v1.0.0/secret.txt"]}]
-- flux/release.yaml --
` + fleetSource + sourceRelease("web", "charts/pool", "valuesFrom: [{kind: ConfigMap, name: pool}]")
	bump := func(version string) program.Result {
		return host.checkEdit(t, files, [3]string{"flux/kustomization.yaml", "v1.0.0/values", version + "/values"}, " --changed-only")
	}

	got := bump("v1.0.1")
	assert.Equal(t, program.ExitOK, got.Code, got)
	assert.EqualValues(t, 2, host.requests.Load(), "the file of the Secret is not downloaded")
	got = bump("v2.0.0")
	assert.Equal(t, program.ExitFindings, got.Code)
	assert.Regexp(t, `(?s)v1\.33\.1.*v1\.33\.2`, got.Stdout)
	got = bump("v9.0.0")
	assert.Equal(t, program.ExitFindings, got.Code)
	assert.Contains(t, got.Stdout, "v9.0.0/values.yaml: the server answered 404")
}
