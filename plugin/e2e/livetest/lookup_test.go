package livetest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// lookupPool takes a name, a namespace and a version.
const lookupPool = `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: "%s", namespace: %s}
spec:
  clusterName: shop
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: shop
      version: %s
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
`

const lookupRelease = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: %[1]s}
spec: {url: "https://git.example/fleet.git"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: %[1]s}
spec:
  chart: {spec: {chart: chart, sourceRef: {kind: GitRepository, name: fleet}}}
`

const lookupPassword = "correct-horse-battery"

// chartTrial is a namespace whose pool runs v1.33.1, with objects for a chart to look up.
type chartTrial struct {
	*plane
	namespace string
}

func newChartTrial(t *testing.T, namespace string) chartTrial {
	p := start(t)
	require.NoError(t, p.apply(fmt.Sprintf(lookupPool, "web", namespace, "v1.33.1")+fmt.Sprintf(`---
{apiVersion: v1, kind: ConfigMap, metadata: {name: versions, namespace: %[1]s}, data: {stable: v1.33.1, next: v1.33.2}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: builder, namespace: %[1]s, labels: {version: v1.33.1}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: %[1]s}, stringData: {password: %[2]s}}
`, namespace, lookupPassword)))
	return chartTrial{p, namespace}
}

// check runs the gate on a release whose chart computes the pool's version with a template, and
// returns the pool's verdict. Files are further ones of the repository.
func (c chartTrial) check(t *testing.T, config, version string, files map[string]string, flags ...string) (rolls string, got ran) {
	t.Helper()
	dir := t.TempDir()
	write := func(name, text string) {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	write("release.yaml", fmt.Sprintf(lookupRelease, c.namespace))
	write("chart/Chart.yaml", "{apiVersion: v2, name: pool, version: 1.0.0}")
	write("chart/templates/pool.yaml", fmt.Sprintf(lookupPool, "{{ .Release.Name }}", c.namespace, version))
	for name, text := range files {
		write(name, text)
	}
	got = run(t, append([]string{"check", "-f", dir, "--base", "live", "--no-rollout", "-o", "json", "--kubeconfig", config}, flags...)...)
	var report struct {
		Rollouts []struct{ Name, Rolls string }
	}
	require.NoError(t, json.Unmarshal([]byte(got.out), &report), got)
	require.Len(t, report.Rollouts, 1, got)
	rolls = report.Rollouts[0].Rolls
	assert.Equal(t, rolls == "no", got.code == 0, "the gate follows the verdict: %v", got)
	return rolls, got
}

// stableIf is the running version if a condition holds, and else the next one.
func stableIf(condition string) string {
	return "{{ if " + condition + " }}v1.33.1{{ else }}v1.33.2{{ end }}"
}

func TestLiveLookup(t *testing.T) {
	c := newChartTrial(t, "lookup")
	const versions = `(lookup "v1" "ConfigMap" .Release.Namespace "versions")`
	for _, trial := range []struct{ name, version, want string }{
		{"an object", "{{ " + versions + ".data.stable }}", "no"},
		{"another key", "{{ " + versions + ".data.next }}", "yes"},
		{"what the server sets", stableIf(versions + ".metadata.uid"), "no"},
		{"an absent object", stableIf(`not (lookup "v1" "ConfigMap" .Release.Namespace "absent")`), "no"},
		{"a list", `{{ range (lookup "v1" "ServiceAccount" .Release.Namespace "").items }}{{ .metadata.labels.version }}{{ end }}`, "no"},
		{"an empty list", stableIf(`not (lookup "v1" "Service" .Release.Namespace "").items`), "no"},
		{"all namespaces", stableIf(`(lookup "v1" "ServiceAccount" "" "").items`), "no"},
		{"a kind without a namespace", stableIf(`eq (lookup "v1" "Namespace" "any" .Release.Namespace).status.phase "Active"`), "no"},
		{"the pool itself", `{{ (lookup "cluster.x-k8s.io/v1beta2" "MachineDeployment" .Release.Namespace "web").spec.template.spec.version }}`, "no"},
		{"a number", stableIf(`eq (lookup "cluster.x-k8s.io/v1beta2" "MachineDeployment" .Release.Namespace "web").spec.replicas 3`), "no"},
		{"a kind that is not served", stableIf(`not (lookup "example.com/v1" "Widget" .Release.Namespace "a")`), "unknown"},
	} {
		t.Run(trial.name, func(t *testing.T) {
			rolls, got := c.check(t, c.admin, trial.version, nil)
			assert.Equal(t, trial.want, rolls, got)
		})
	}
	t.Run("the repository changes the object", func(t *testing.T) {
		edited := map[string]string{"versions.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: versions, namespace: lookup}, data: {stable: v1.33.3}}"}
		rolls, got := c.check(t, c.admin, "{{ "+versions+".data.stable }}", edited)
		assert.Equal(t, "yes", rolls, got)
	})
}

func TestForbiddenLookup(t *testing.T) {
	c := newChartTrial(t, "forbidden")
	config := user(t, c.plane, "check.yaml")
	const account = `(lookup "v1" "ServiceAccount" .Release.Namespace "builder")`

	// A refusal that counted as absence would give the running version.
	rolls, got := c.check(t, config, stableIf("not "+account), nil)
	assert.Equal(t, "unknown", rolls, got)
	assert.Contains(t, got.out, "kubectl get ServiceAccount builder -n forbidden -o yaml")

	rolls, got = c.check(t, config, stableIf(`not (lookup "v1" "ServiceAccount" .Release.Namespace "").items`), nil)
	assert.Equal(t, "unknown", rolls, got)

	// What the chart writes when it finds nothing differs from the running pool, but proves no rollout.
	for _, version := range []string{"{{ with " + account + " }}v1.33.1{{ end }}", "v1.33.1\n      {{- if not " + account + " }}\n      failureDomain: a\n      {{- end }}"} {
		rolls, got = c.check(t, config, version, nil)
		assert.Equal(t, "unknown", rolls, got)
	}

	addOn := map[string]string{"chart/templates/map.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: info\ndata:\n  absent: '{{ empty " + account + " }}'\n"}
	rolls, got = c.check(t, config, "v1.33.1", addOn)
	assert.Equal(t, "no", rolls, "the result reaches no pool: %v", got)

	accounts := filepath.Join(dump(t, c.plane, c.namespace, kind("", "v1", "ServiceAccount")), "serviceaccount.yaml")
	rolls, got = c.check(t, config, stableIf(account), nil, "--lookup", accounts)
	assert.Equal(t, "no", rolls, "a file answers instead: %v", got)
}

func TestLookupReadsNoSecret(t *testing.T) {
	c := newChartTrial(t, "private")
	config, requests := recordRequests(t, c.admin)
	const versions = `(lookup "v1" "ConfigMap" .Release.Namespace "versions")`
	for _, version := range []string{
		`{{ (lookup "v1" "Secret" .Release.Namespace "login").data.password | b64dec }}`,
		`{{ range (lookup "v1" "Secret" .Release.Namespace "").items }}{{ .data.password | b64dec }}{{ end }}`,
		`{{ range (lookup "v1" "Secret" "" "").items }}{{ .data.password | b64dec }}{{ end }}`,
		stableIf(`and ` + versions + ` (not (lookup "v1" "Secret" .Release.Namespace "absent"))`),
	} {
		rolls, got := c.check(t, config, version, nil)
		assert.NotEqual(t, "no", rolls, "%s: %v", version, got)
		assert.NotContains(t, got.out+got.errOut, lookupPassword)
	}

	// A chart that keeps its generated password is common, and makes no pool unknown.
	login := map[string]string{"chart/templates/login.yaml": `{{- $old := lookup "v1" "Secret" .Release.Namespace "login" }}
apiVersion: v1
kind: Secret
metadata: {name: login}
data:
  password: {{ if $old }}{{ $old.data.password }}{{ else }}{{ randAlphaNum 16 | b64enc }}{{ end }}
`}
	rolls, got := c.check(t, config, "v1.33.1", login)
	assert.Equal(t, "no", rolls, got)

	assert.Contains(t, requests(), "/namespaces/private/configmaps/versions")
	assert.NotContains(t, requests(), "/secrets")
}

// recordRequests puts a proxy before the server of a kubeconfig. It returns a kubeconfig for the
// proxy, and a function that lists the paths requested so far.
func recordRequests(t *testing.T, config string) (proxied string, requests func() string) {
	upstream, err := clientcmd.BuildConfigFromFlags("", config)
	require.NoError(t, err)
	target, err := url.Parse(upstream.Host)
	require.NoError(t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(upstream)
	require.NoError(t, err)

	var mu sync.Mutex
	var paths []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		paths = append(paths, r.URL.Path)
		mu.Unlock()
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)

	proxied = filepath.Join(t.TempDir(), "kubeconfig")
	text := fmt.Sprintf("{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: %q}}]}", server.URL)
	require.NoError(t, os.WriteFile(proxied, []byte(text), 0o600))
	return proxied, func() string {
		mu.Lock()
		defer mu.Unlock()
		return strings.Join(paths, "\n")
	}
}

func TestLiveCapabilities(t *testing.T) {
	c := newChartTrial(t, "capabilities")
	config := user(t, c.plane, "check.yaml")
	running, err := discovery.NewDiscoveryClientForConfigOrDie(c.env.Config).ServerVersion()
	require.NoError(t, err)
	has := func(api string) string { return fmt.Sprintf("(.Capabilities.APIVersions.Has %q)", api) }
	for _, trial := range []struct {
		condition, want string
		flags           []string
	}{
		{condition: has("cluster.x-k8s.io/v1beta2"), want: "no"},
		{condition: has("cluster.x-k8s.io/v1beta2/MachineDeployment"), want: "no"},
		{condition: has("apps/v1/Deployment"), want: "no"},
		{condition: has("example.com/v1"), want: "yes"},
		// Without a cluster, both of these would count as served.
		{condition: has("cluster.x-k8s.io/v1alpha4"), want: "yes"},
		{condition: has("policy/v1beta1"), want: "yes"},
		{condition: fmt.Sprintf("eq .Capabilities.KubeVersion.Version %q", running.GitVersion), want: "no"},
		{condition: fmt.Sprintf("eq .Capabilities.KubeVersion.Minor %q", running.Minor), want: "no"},
		{condition: `semverCompare "<1.20.0-0" .Capabilities.KubeVersion.Version`, want: "yes"},
		{condition: `semverCompare "<1.20.0-0" .Capabilities.KubeVersion.Version`, want: "no", flags: []string{"--kube-version", "1.19.0"}},
		{condition: has("example.com/v1"), want: "no", flags: []string{"--api-versions", "example.com/v1"}},
	} {
		rolls, got := c.check(t, config, stableIf(trial.condition), nil, trial.flags...)
		assert.Equal(t, trial.want, rolls, "%s %v: %v", trial.condition, trial.flags, got)
	}
}
