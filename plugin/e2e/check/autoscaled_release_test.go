package check

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const poolRelease = `apiVersion: v1
kind: ConfigMap
metadata: {name: defaults, namespace: prod}
data: {values.yaml: "region: east"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: prod}
spec:
  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: fleet, namespace: flux-system}}}
  valuesFrom: [{kind: ConfigMap, name: defaults}]
  values: {team: sales, version: v1.32.4}
`

const poolReleaseStatus = `status:
  history: [{chartName: pools, chartVersion: 1.0.0, status: deployed}]
  inventory: {entries: [{id: prod_web_cluster.x-k8s.io_MachineDeployment}]}
`

var (
	autoscaledHookPool = textedit.All(hookPool, "namespace: prod", `namespace: prod, annotations: {
  cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "3", cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "40"}`)

	// releaseAndChart is the file pools/web.yaml, followed by the other files of the repository.
	releaseAndChart = poolRelease + "-- chart/Chart.yaml --\n{apiVersion: v2, name: pools, version: 1.0.0}\n" +
		"-- chart/templates/pool.yaml --\n" + textedit.All(autoscaledHookPool, "v1.32.4", "{{ .Values.version }}")
)

// clusterWithGrownPool returns the kubeconfig of a cluster whose autoscaler has grown the release's pool
// from 3 to 25 machines. Flux is about to apply the given files.
func clusterWithGrownPool(t *testing.T, release, files string) string {
	artifact := hookArtifact(t, files)
	source := httptest.NewServer(replying(http.StatusOK, string(artifact)))
	t.Cleanup(source.Close)

	cluster := fakekube.New(t)
	cluster.Kinds = append(cluster.Kinds,
		fakekube.Kind{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Resource: "kustomizations", Kind: "Kustomization"},
		fakekube.Kind{Group: "helm.toolkit.fluxcd.io", Version: "v2", Resource: "helmreleases", Kind: "HelmRelease"},
		fakekube.Kind{Group: "source.toolkit.fluxcd.io", Version: "v1", Resource: "gitrepositories", Kind: "GitRepository"},
		fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "dockermachinetemplates", Kind: "DockerMachineTemplate"})
	const inventory = "status: {inventory: {entries: [{id: prod_shop_helm.toolkit.fluxcd.io_HelmRelease}, {id: prod_defaults__ConfigMap}]}}\n"
	objects := strings.Join([]string{
		textedit.All(autoscaledHookPool, "replicas: 3", "replicas: 25"), hookTemplate,
		textedit.All(release, "./chart,", "./chart, version: '*', reconcileStrategy: ChartVersion,") + poolReleaseStatus,
		textedit.All(fmt.Sprintf(hookUnit, source.URL, sha256.Sum256(artifact)), "---", inventory+"---"),
	}, "---\n")
	cluster.Add(t, textedit.All(objects, "metadata: {", `metadata: {resourceVersion: "1", `))
	return cluster.Kubeconfig(t, "default", "management")
}

func preflightOfGrownPool(t *testing.T, files string) program.Result {
	return program.RunLive(t, clusterWithGrownPool(t, poolRelease, files), "preflight", "flux", "--kustomization", "pools", "--require-approval")
}

func TestOnlyAnUpgradeResetsAnAutoscaledPool(t *testing.T) {
	for _, row := range []struct {
		name     string
		edits    []string
		wantCode int
	}{
		{name: "a commit about something else"},
		{name: "a new interval", edits: []string{"  valuesFrom:", "  interval: 5m\n  valuesFrom:"}},
		{name: "a chart without replicas, as advised", edits: []string{"1.0.0", "1.1.0", "  replicas: 3\n", ""}},
		{name: "a new value", edits: []string{"sales", "shop"}, wantCode: 1},
		{name: "a new value in the ConfigMap", edits: []string{"east", "west"}, wantCode: 1},
		{name: "a new chart", edits: []string{"1.0.0", "1.1.0"}, wantCode: 1},
		{name: "drift correction", edits: []string{"  valuesFrom:", "  driftDetection: {mode: enabled}\n  valuesFrom:"}, wantCode: 1},
		{name: "a forced upgrade", edits: []string{"{name: shop,", "{name: shop, annotations: {reconcile.fluxcd.io/forceAt: now},"}, wantCode: 1},
	} {
		t.Run(row.name, func(t *testing.T) {
			got := preflightOfGrownPool(t, textedit.All(releaseAndChart, row.edits...))
			assert.Equal(t, row.wantCode, got.Code, got.Stdout+got.Stderr)
			assert.Equal(t, row.wantCode == 1, strings.Contains(got.Stdout, "scales down"), got.Stdout)
		})
	}
}

func TestALiveClusterShowsWhetherAReleaseIsUpgraded(t *testing.T) {
	const source = `{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: fleet, namespace: flux-system},
  spec: {url: "https://git.example.com/fleet.git", ref: {branch: main}}}
`
	for _, row := range []struct {
		name     string
		edits    []string
		wantCode int
	}{
		{name: "an unchanged release"},
		{name: "a new value", edits: []string{"sales", "shop"}, wantCode: 1},
		{name: "a new value in the ConfigMap", edits: []string{"east", "west"}, wantCode: 1},
		{name: "a new chart", edits: []string{"1.0.0", "1.1.0"}, wantCode: 1},
	} {
		t.Run(row.name, func(t *testing.T) {
			files, dir := textedit.All(releaseAndChart, row.edits...), t.TempDir()
			fixture.Unpack(t, dir, "-- pools/source.yaml --\n"+source+"-- pools/web.yaml --\n"+files)
			fixture.CommitOnMain(t, dir)
			t.Chdir(dir)
			kubeconfig := clusterWithGrownPool(t, poolRelease, files)
			got := program.RunLive(t, kubeconfig, "check", "-f", ".", "--base", "live", "--require-approval")
			assert.Equal(t, row.wantCode, got.Code, got.Stdout+got.Stderr)
			if row.wantCode == 1 {
				assert.Contains(t, got.Stdout, "rollout/replicas-reset")
			}
			assert.NotContains(t, got.Stdout, "rollout/scale-down", "one warning is enough")
		})
	}
}

func TestAResetThatOnlyThePreflightStopsCanBeApproved(t *testing.T) {
	for name, edits := range map[string][]string{"alone": {"sales", "shop"}, "with a rollout": {"v1.32.4", "v1.32.5"}} {
		t.Run(name, func(t *testing.T) {
			files, dir := textedit.All(releaseAndChart, edits...), t.TempDir()
			fixture.Unpack(t, dir, "-- pools/web.yaml --\n"+releaseAndChart)
			fixture.CommitOnMain(t, dir)
			fixture.Unpack(t, dir, "-- pools/web.yaml --\n"+files)
			t.Chdir(dir)
			kubeconfig := clusterWithGrownPool(t, poolRelease, files)
			approveAndSync := func(args ...string) program.Result {
				approved := program.RunLive(t, kubeconfig, append([]string{"approve", "--reason", "planned"}, args...)...)
				require.Zero(t, approved.Code, approved.Stderr)
				names, err := filepath.Glob("rollout-approvals/*.yaml")
				require.NoError(t, err)
				revision := []string{files}
				for _, file := range names {
					revision = append(revision, "-- "+file+" --\n"+fixture.Read(t, file))
				}
				return preflightOfGrownPool(t, strings.Join(revision, ""))
			}

			blocked := approveAndSync("--base-ref", "main")
			require.Equal(t, 1, blocked.Code, blocked.Stdout+blocked.Stderr)
			assert.Contains(t, blocked.Stdout, "remove replicas")

			passed := approveAndSync(regexp.MustCompile(`MachineDeployment/prod/web@\w+`).FindString(blocked.Stdout))
			assert.Zero(t, passed.Code, passed.Stdout)
		})
	}
}
