package check

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// serverFault is how a host answers every request.
type serverFault struct {
	name string
	// handler is nil for a healthy host.
	handler http.HandlerFunc
	// wantError matches the failure in a report.
	wantError string
	// hangs shortens the timeout. No request succeeds, so the result does not depend on its length.
	hangs bool
}

func answerWith(status int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }
}

var (
	noFault      = serverFault{}
	loginMissing = serverFault{name: "no login", handler: sourcetest.RequireLogin("secret", http.NotFoundHandler()), wantError: "401 Unauthorized|denied access"}
	answers404   = serverFault{name: "404", handler: http.NotFound, wantError: "404 Not Found|' not found"}
	answers429   = serverFault{name: "429", handler: answerWith(http.StatusTooManyRequests), wantError: "(answered|error:) 429"}
	answers503   = serverFault{name: "503", handler: answerWith(http.StatusServiceUnavailable), wantError: "(answered|error:) 503"}
	neverAnswers = serverFault{name: "hang", hangs: true, wantError: "timed out", handler: func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }}
	truncates    = serverFault{name: "truncated", wantError: "truncated|bytes (remaining|missing)", handler: func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "100")
		fmt.Fprint(w, "{")
	}}
)

// faultyHost publishes the charts workers and nodes with a pool, and agent without one. The chart umbrella and the
// manifests platform have a HelmRelease that installs the checked repository's chart with the ConfigMap web.
type faultyHost struct {
	address  string
	stop     func()
	fault    atomic.Pointer[serverFault]
	requests atomic.Int32
}

const (
	valuesFromWeb = "valuesFrom: [{kind: ConfigMap, name: web}]"
	poolVersion   = "{{ .Values.release | default .Values.kubernetesVersion }}"
)

func newFaultyHost(t *testing.T) *faultyHost {
	packages := sourcetest.Handler(t, map[string]map[string]string{
		"workers": {
			"workers/Chart.yaml":          "{apiVersion: v2, name: workers, version: 1.0.0}",
			"workers/templates/pool.yaml": sourcePool("web", poolVersion),
		},
		"agent": {
			"agent/Chart.yaml":           "{apiVersion: v2, name: agent, version: 1.0.0}",
			"agent/templates/agent.yaml": sourceDeployment,
		},
		"nodes": {
			"nodes/Chart.yaml":          "{apiVersion: v2, name: nodes, version: 1.0.0}",
			"nodes/templates/pool.yaml": orchardPool,
		},
		"umbrella": {
			"umbrella/Chart.yaml":             "{apiVersion: v2, name: umbrella, version: 1.0.0}",
			"umbrella/templates/release.yaml": sourceRelease("web", "charts/local", valuesFromWeb),
		},
		"platform": {
			"deploy/kustomization.yaml": "resources: [release.yaml]",
			"deploy/release.yaml":       sourceRelease("web", "charts/local", valuesFromWeb),
		},
	})
	h := new(faultyHost)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h.requests.Add(1)
		if handler := h.fault.Load().handler; handler != nil {
			handler(w, r)
			return
		}
		packages.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	t.Cleanup(server.CloseClientConnections)
	h.address, h.stop = server.Listener.Addr().String(), server.Close
	return h
}

// enterRepository commits the ConfigMap web, a chart with a pool and the given files, and empties the cache.
func (h *faultyHost) enterRepository(t *testing.T, files string) {
	t.Chdir(t.TempDir())
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
	fixture.Unpack(t, ".", `
-- README.md --
Fleet
-- charts/local/Chart.yaml --
{apiVersion: v2, name: local, version: 1.0.0}
-- charts/local/values.yaml --
kubernetesVersion: v1.33.0
-- charts/local/templates/pool.yaml --
`+sourcePool("{{ .Release.Name }}", poolVersion)+`
-- flux/web.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: web, namespace: fleet}
data: {values.yaml: "{kubernetesVersion: v1.33.1, owner: shop}"}
`+fleetSource+strings.ReplaceAll(files, "HOST", h.address))
	fixture.CommitOnMain(t, ".")
}

type fileEdit struct{ file, from, to string }

var (
	upgradeOfWeb = fileEdit{"flux/web.yaml", "v1.33.1", "v1.33.2"}
	editOfReadme = fileEdit{"README.md", "Fleet", "The fleet"}
)

// check runs the gate as the CI job does, and then undoes the edit. The report is the pull request's comment.
func (h *faultyHost) check(t *testing.T, fault serverFault, edit fileEdit) program.Result {
	original := fixture.Read(t, edit.file)
	require.NoError(t, os.WriteFile(edit.file, []byte(textedit.First(original, edit.from, edit.to)), 0o600))
	defer func() { require.NoError(t, os.WriteFile(edit.file, []byte(original), 0o600)) }()

	return h.run(t, fault, "", "-f . --base-ref main --changed-only")
}

func (h *faultyHost) run(t *testing.T, fault serverFault, stdin, inputFlags string) program.Result {
	h.fault.Store(&fault)
	h.requests.Store(0)
	timeouts := fetch.Timeouts{Idle: time.Hour, Retry: time.Millisecond}
	if fault.hangs {
		timeouts.Idle = 100 * time.Millisecond
	}

	var stdout, stderr strings.Builder
	args := strings.Fields(program.Name + " check --require-approval --fetch -o markdown " + inputFlags)
	code := plugin.Main(fetch.WithTimeouts(t.Context(), timeouts), args, strings.NewReader(stdin), &stdout, &stderr)
	return program.Result{Code: code, Stdout: strings.ReplaceAll(stdout.String(), `\`, ""), Stderr: stderr.String()}
}

// fluxFile is the file flux/NAME.yaml, with a source and the HelmRelease or Kustomization that uses it.
func fluxFile(name, sourceKind, sourceSpec, kind, spec string) string {
	apiVersions := map[string]string{"HelmRelease": "helm.toolkit.fluxcd.io/v2", "Kustomization": "kustomize.toolkit.fluxcd.io/v1"}
	return fmt.Sprintf(`-- flux/%[1]s.yaml --
apiVersion: source.toolkit.fluxcd.io/v1
kind: %[2]s
metadata: {name: %[1]s, namespace: fleet}
spec: {%[3]s}
---
apiVersion: %[4]s
kind: %[5]s
metadata: {name: %[1]s, namespace: fleet}
spec: {%[6]s}
`, name, sourceKind, sourceSpec, apiVersions[kind], kind, strings.ReplaceAll(spec, "SOURCE", "{kind: "+sourceKind+", name: "+name+"}"))
}

func releaseInRange(chart, repositorySpec, values string) string {
	return fluxFile(chart, "HelmRepository", repositorySpec, "HelmRelease", "chart: {spec: {chart: "+chart+", version: 1.x, sourceRef: SOURCE}}, "+values)
}

const (
	httpRepository = `url: "http://HOST"`
	appliesDeploy  = "path: ./deploy, prune: true, sourceRef: SOURCE"
)

var platformInGit = fluxFile("platform", "GitRepository", `url: "http://HOST/git/platform.git", ref: {branch: main}`, "Kustomization", appliesDeploy)

// Each source has a range or a branch, so that a warm cache does not prevent the request.
var remoteSourcesOfPool = []struct{ name, files string }{
	{"chart repository", releaseInRange("workers", httpRepository, valuesFromWeb)},
	{"chart in a registry", releaseInRange("workers", `type: oci, url: "oci://HOST"`, valuesFromWeb)},
	{"chart of an OCIRepository", fluxFile("workers", "OCIRepository", `url: "oci://HOST/workers", ref: {semver: 1.x}`, "HelmRelease", "chartRef: SOURCE, "+valuesFromWeb)},
	{"OCI artifact", fluxFile("platform", "OCIRepository", `url: "oci://HOST/platform", ref: {semver: 1.x}`, "Kustomization", appliesDeploy)},
	{"git repository", platformInGit},
	{"remote base", "-- flux/kustomization.yaml --\nresources: [web.yaml, 'http://HOST/git/platform.git//deploy?ref=main']"},
	{"remote file", "-- flux/kustomization.yaml --\nresources: [web.yaml, 'http://HOST/raw/platform.git/deploy/release.yaml']"},
	{"chart with a HelmRelease", releaseInRange("umbrella", httpRepository, "interval: 1h")},
	// These have their values inline, and so replace flux/web.yaml.
	{"chart of an Application", applicationOfWeb(`repoURL: "http://HOST", chart: workers, targetRevision: 1.x`)},
	{"git source of an Application", applicationOfWeb(`repoURL: "http://HOST/git/workers.git", path: workers`)},
	{"dependency of a chart", `-- charts/parent/Chart.yaml --
{apiVersion: v2, name: parent, version: 1.0.0, dependencies: [{name: workers, version: 1.x, repository: "http://HOST"}]}
-- flux/web.yaml --
` + fleetSource + sourceRelease("web", "charts/parent", "values: {workers: {kubernetesVersion: v1.33.1}}")},
	{"helmCharts of a kustomization", `-- flux/kustomization.yaml --
helmCharts: [{name: workers, version: 1.x, repo: "http://HOST", releaseName: web, valuesFile: web.yaml}]
-- flux/web.yaml --
kubernetesVersion: v1.33.1`},
}

func applicationOfWeb(source string) string {
	return `-- flux/web.yaml --
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  source: {` + source + ", helm: {valuesObject: {kubernetesVersion: v1.33.1}}}"
}

func TestFailedDownloadNeverHidesARollout(t *testing.T) {
	for _, source := range remoteSourcesOfPool {
		t.Run(source.name, func(t *testing.T) {
			host := newFaultyHost(t)
			host.enterRepository(t, source.files)
			healthy := host.check(t, noFault, upgradeOfWeb)
			require.Contains(t, healthy.Stdout, "rolls 3 machines", healthy.Stderr)

			caches := map[string]string{"warm": os.Getenv("ROLLOUT_PIN_CACHE"), "cold": t.TempDir()}
			for _, fault := range []serverFault{loginMissing, answers404, answers503, neverAnswers, truncates} {
				for state, cache := range caches {
					t.Run(fault.name+"/"+state, func(t *testing.T) {
						sweep.SkipUnlessIncluded(t)
						t.Setenv("ROLLOUT_PIN_CACHE", cache)

						got := host.check(t, fault, editOfReadme)
						assert.Equal(t, program.ExitOK, got.Code, got)

						got = host.check(t, fault, upgradeOfWeb)
						assert.Equal(t, program.ExitFindings, got.Code, got)
						assert.Contains(t, got.Stdout, "rollout/not-known")
						assert.Regexp(t, fault.wantError, got.Stdout)
						assert.NotContains(t, got.Stdout, "cached from an earlier run")
					})
				}
			}
		})
	}
}

func TestCacheStandsInDuringAnOutage(t *testing.T) {
	editOfAddOn := fileEdit{"flux/agent.yaml", "small", "large"}
	host := newFaultyHost(t)
	host.enterRepository(t, releaseInRange("agent", httpRepository, "values: {size: small}")+releaseInRange("workers", httpRepository, valuesFromWeb))
	require.Equal(t, program.ExitFindings, host.check(t, answers503, editOfAddOn).Code, "the cache is empty")

	for _, tc := range []struct {
		name      string
		edit      fileEdit
		fault     serverFault
		wantCache bool
	}{
		{name: "an add-on after a 503", edit: editOfAddOn, fault: answers503, wantCache: true},
		{name: "an add-on after a 429", edit: editOfAddOn, fault: answers429, wantCache: true},
		{name: "an add-on after a refused login", edit: editOfAddOn, fault: loginMissing},
		{name: "an add-on after a 404", edit: editOfAddOn, fault: answers404},
		{name: "a harmless edit of a release with pools", edit: fileEdit{"flux/web.yaml", "shop", "sales"}, fault: answers503},
		{name: "an add-on after a timeout", edit: editOfAddOn, fault: neverAnswers, wantCache: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			require.Equal(t, program.ExitOK, host.check(t, noFault, tc.edit).Code)

			got := host.check(t, tc.fault, tc.edit)

			assert.Equal(t, tc.wantCache, got.Code == program.ExitOK, got)
			assert.Equal(t, tc.wantCache, strings.Contains(got.Stdout, "cached from an earlier run"), got)
			assert.Regexp(t, tc.fault.wantError, got.Stdout)
			if tc.fault.hangs {
				assert.LessOrEqual(t, host.requests.Load(), int32(1))
				assert.Contains(t, got.Stderr, "Waiting for the download of http://"+host.address+"/agent 1.x")
			}
		})
	}
}

func TestStandardInputDuringAnOutage(t *testing.T) {
	for _, tc := range []struct {
		name, chart, flags string
		wantCache          bool
	}{
		{name: "an add-on", chart: "agent", flags: "-f - --base release.yaml", wantCache: true},
		{name: "an add-on in a piped base", chart: "agent", flags: "-f release.yaml --base - --fetch-allow 127.0.0.1", wantCache: true},
		{name: "a release with pools", chart: "workers", flags: "-f - --base release.yaml"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			host := newFaultyHost(t)
			host.enterRepository(t, releaseInRange(tc.chart, httpRepository, "values: {owner: shop, kubernetesVersion: v1.33.1}"))
			release := fixture.Read(t, "flux/"+tc.chart+".yaml")
			t.Chdir(t.TempDir())
			edits{"release.yaml": release}.write(t)
			piped := textedit.First(release, "shop", "sales")
			got := host.run(t, noFault, piped, tc.flags)
			require.Equal(t, program.ExitOK, got.Code, got)

			got = host.run(t, answers503, piped, tc.flags)

			assert.Equal(t, tc.wantCache, got.Code == program.ExitOK, got)
			assert.Equal(t, tc.wantCache, strings.Contains(got.Stdout, "cached from an earlier run"), got)
		})
	}
}

func TestClassEditBesideAnAddOnDuringAnOutage(t *testing.T) {
	const blockedByAddOn = "its output may contain Clusters"
	edit := fileEdit{"flux/class.yaml", "small", "large"}
	host := newFaultyHost(t)
	host.enterRepository(t, releaseInRange("agent", httpRepository, "interval: 1h")+`-- flux/class.yaml --
apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata: {name: standard, namespace: fleet}
spec:
  controlPlane:
    ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, name: small}
`)
	require.Contains(t, host.check(t, answers503, edit).Stdout, blockedByAddOn, "the cache is empty")
	host.check(t, noFault, edit)

	got := host.check(t, answers503, edit)

	assert.NotContains(t, got.Stdout, blockedByAddOn)
	assert.Contains(t, got.Stdout, "cached from an earlier run")
}

func TestHostedClusterWhoseNodePoolsFailToDownload(t *testing.T) {
	edit := fileEdit{"flux/cluster.yaml", "name: login", "name: second"}
	host := newFaultyHost(t)
	host.enterRepository(t, releaseInRange("nodes", httpRepository, "interval: 1h")+"-- flux/cluster.yaml --\n"+orchardCluster)

	cold := host.check(t, answers503, edit)
	require.Contains(t, host.check(t, noFault, edit).Stdout, "NodePool")
	warm := host.check(t, answers503, edit)

	for _, got := range []program.Result{cold, warm} {
		assert.Equal(t, program.ExitFindings, got.Code, got)
		assert.Regexp(t, "/nodes.*answered 503", got.Stdout)
	}
}

func TestEditOfOrdinaryKeysDuringAnOutage(t *testing.T) {
	edit := fileEdit{"flux/web.yaml", "owner: shop", "release: v1.33.2"}
	host := newFaultyHost(t)
	host.enterRepository(t, platformInGit+`-- flux/web.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: web, namespace: fleet}
data: {values.yaml: "{owner: shop}"}
`+fleetSource)

	got := host.check(t, answers503, edit)
	assert.Regexp(t, "A download failed, so its content was not checked: .*platform.*error: 503", got.Stdout)

	host.check(t, noFault, edit)
	got = host.check(t, answers503, edit)
	assert.Equal(t, program.ExitFindings, got.Code, got)
	assert.Contains(t, got.Stdout, "it may hold variables or values for the objects of Kustomization fleet/platform")
}

func TestLogOfASlowDownloadHidesSecretVariables(t *testing.T) {
	host := newFaultyHost(t)
	host.enterRepository(t, releaseInRange("agent", `url: "http://HOST/${ENTITLEMENT}"`, "values: {size: small}")+`-- sync.yaml --
apiVersion: v1
kind: Secret
metadata: {name: variables, namespace: fleet}
stringData: {ENTITLEMENT: correct-horse}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: all, namespace: fleet}
spec:
  path: ./flux
  sourceRef: {kind: GitRepository, name: fleet}
  postBuild: {substituteFrom: [{kind: Secret, name: variables}]}
`)

	got := host.check(t, neverAnswers, fileEdit{"flux/agent.yaml", "small", "large"})

	assert.Contains(t, got.Stderr, "Waiting for the download")
	assert.NotContains(t, got.Stdout+got.Stderr, "correct-horse")
}

func TestScaleToZeroThroughAVariableOfClusterctl(t *testing.T) {
	host := newFaultyHost(t)
	host.enterRepository(t, platformInGit+`-- flux/variables.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: variables, namespace: fleet}
data: {WORKER_MACHINE_COUNT: "5"}
`)

	got := host.check(t, answers503, fileEdit{"flux/variables.yaml", "5", "0"})

	assert.Equal(t, program.ExitFindings, got.Code, got)
	assert.Contains(t, got.Stdout, "its keys suggest machines")
}
