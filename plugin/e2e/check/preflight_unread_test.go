package check

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// unshippedKinds are kinds that the shipped roles cannot read.
var unshippedKinds = []fakekube.Kind{
	{Group: "work.open-cluster-management.io", Version: "v1", Resource: "manifestworks", Kind: "ManifestWork"},
	{Group: "platform.example.com", Version: "v1", Resource: "workergroups", Kind: "WorkerGroup"},
	{Group: "cluster.open-cluster-management.io", Version: "v1beta1", Resource: "placements", Kind: "Placement"},
	{Group: "cluster.open-cluster-management.io", Version: "v1beta1", Resource: "managedclusters", Kind: "ManagedCluster"},
}

func storeUnshipped(t *testing.T, cluster *fakekube.Server, stored string, mayRead bool) {
	t.Helper()
	cluster.Kinds = append(cluster.Kinds, unshippedKinds...)
	cluster.Add(t, stored)
	cluster.Fail = func(resource, _ string, _ *http.Request) int {
		if !mayRead && slices.ContainsFunc(unshippedKinds, func(k fakekube.Kind) bool { return k.Resource == resource }) {
			return http.StatusForbidden
		}
		return 0
	}
}

// approvalAskedFor runs the approve command of a Job's report, and returns the manifest that it writes.
func approvalAskedFor(t *testing.T, report string) string {
	t.Helper()
	subject := regexp.MustCompile(`\S+@[0-9a-f]{32}`).FindString(report)
	require.NotEmpty(t, subject, report)
	t.Chdir(t.TempDir())
	approved := program.Run(t, "approve", subject, "--reason", "reviewed", "--dir", "approvals")
	require.Zero(t, approved.Code, approved)
	files, err := os.ReadDir("approvals")
	require.NoError(t, err)
	return fixture.Read(t, filepath.Join("approvals", files[0].Name()))
}

func workWithRelease(values string) string {
	return `apiVersion: work.open-cluster-management.io/v1
kind: ManifestWork
metadata: {name: edge, namespace: prod}
spec:
  workload:
    manifests:
    - apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: edge, namespace: shop}
      spec: {values: {` + values + `}, chart: {spec: {chart: edge, sourceRef: {kind: HelmRepository, name: charts}}}}
`
}

func TestAJobBlocksAKnownEditOfAnEmbeddedRelease(t *testing.T) {
	small, large := workWithRelease("instanceType: small"), workWithRelease("instanceType: large")
	for name, c := range map[string]struct {
		stored, next     string
		mayRead, blocked bool
	}{
		"edited":                   {small, large, true, true},
		"taken out":                {small, strings.Replace(small, "HelmRelease", "Dashboard", 1), true, true},
		"unchanged":                {small, small, true, false},
		"with a server's default":  {small + "  deleteOption: {propagationPolicy: Foreground}\n", small, true, false},
		"an add-on":                {workWithRelease("logLevel: info"), workWithRelease("logLevel: debug"), true, false},
		"unchanged and unreadable": {small, small, false, false},
	} {
		for _, tool := range []string{"flux", "argocd"} {
			t.Run(name+" under "+tool, func(t *testing.T) {
				run := func(manifests ...string) program.Result {
					scene := newHookScene(t, append(manifests, hookPool, c.next)...)
					storeUnshipped(t, scene.cluster, c.stored, c.mayRead)
					return scene.run(t, tool, "pools", "--require-approval")
				}
				got := run()
				if c.blocked {
					require.Equal(t, program.ExitFindings, got.Code, got)
					assert.Contains(t, got.Stdout, "suggest machines")
					got = run(approvalAskedFor(t, got.Stdout))
				}
				assert.Zero(t, got.Code, got)
			})
		}
	}
}

// withInventory is the Kustomization of a hookScene, after it has applied the object with this id.
func withInventory(id string) string {
	return fmt.Sprintf(`apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: applied, namespace: flux-system}
spec: {path: ./pools, prune: true, sourceRef: {kind: GitRepository, name: fleet}}
status: {inventory: {entries: [{id: %s}]}}
`, id)
}

func TestAJobBlocksTheRemovalOfAnInstallerThatItCannotRead(t *testing.T) {
	addOn := strings.Replace(workWithRelease(""), "HelmRelease", "Dashboard", 1)
	run := func(mayRead bool, manifests ...string) program.Result {
		scene := newHookScene(t, append(manifests, hookPool)...)
		storeUnshipped(t, scene.cluster, addOn+"---\n"+withInventory("prod_edge_work.open-cluster-management.io_ManifestWork"), mayRead)
		return scene.run(t, "flux", "applied", "--require-approval")
	}

	blocked := run(false)
	require.Equal(t, program.ExitFindings, blocked.Code, blocked)
	assert.Contains(t, blocked.Stdout, "may include pools")
	for name, got := range map[string]program.Result{"kept": run(false, addOn), "readable": run(true), "approved": run(false, approvalAskedFor(t, blocked.Stdout))} {
		assert.Zero(t, got.Code, "%s: %v", name, got)
	}
}

func TestAJobGetsTheMachineKinds(t *testing.T) {
	const (
		stored   = "{apiVersion: platform.example.com/v1, kind: WorkerGroup, metadata: {name: web, namespace: prod}, spec: {image: os-a}}\n"
		settings = "-- .rollout-pin.yaml --\nmachineKinds: [WorkerGroup.platform.example.com]\n"
		flag     = "--machine-kinds=WorkerGroup.platform.example.com"
	)
	edited := strings.Replace(stored, "os-a", "os-b", 1)
	for name, c := range map[string]struct {
		tool, next, flag string
		mayRead          bool
		code             int
		says             string
	}{
		"from the revision":        {"flux", edited + settings, "--require-approval", true, program.ExitFindings, "WorkerGroup"},
		"from its flag":            {"argocd", edited, flag, true, program.ExitFindings, "WorkerGroup"},
		"the revision drops them":  {"flux", edited + "-- .rollout-pin.yaml --\nmachineKinds: []\n", flag, true, program.ExitFindings, "WorkerGroup"},
		"unchanged":                {"flux", stored + settings, "--require-approval", true, program.ExitOK, "PASSED"},
		"unchanged and unreadable": {"flux", stored + settings, "--require-approval", false, program.ExitOK, "which the Job's role cannot read"},
	} {
		t.Run(name, func(t *testing.T) {
			scene := newHookScene(t, hookPool, c.next)
			storeUnshipped(t, scene.cluster, stored, c.mayRead)
			got := scene.run(t, c.tool, "pools", c.flag)
			assert.Equal(t, c.code, got.Code, got)
			assert.Contains(t, got.Stdout, c.says)
		})
	}
}

const (
	setOfClusters = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: pools, namespace: argocd}
spec:
  generators: [{clusters: {}}]
  template:
    metadata: {name: '{{name}}-pools'}
    spec:
      project: default
      source: {repoURL: https://git.example.com/fleet.git, targetRevision: main, path: workers}
      destination: {server: '{{server}}', namespace: prod}
`
	placementOfSet = `apiVersion: cluster.open-cluster-management.io/v1beta1
kind: Placement
metadata: {name: hubs, namespace: argocd}
spec: {clusterSets: [eu, us]}
`
	taintedCluster = `apiVersion: cluster.open-cluster-management.io/v1beta1
kind: ManagedCluster
metadata: {name: east, labels: {cloud: auto-detect}}
spec: {taints: [{key: gpu, effect: NoSelect}]}
`
)

func TestAPlacementIsComparedWithTheCluster(t *testing.T) {
	edited := strings.Replace(placementOfSet, "eu, us", "eu", 1)
	for name, c := range map[string]struct {
		placement        string
		mayRead, blocked bool
	}{
		"edited":                   {edited, true, true},
		"removed":                  {"", true, true},
		"removed and unreadable":   {"", false, true},
		"unchanged":                {placementOfSet, true, false},
		"unchanged and unreadable": {placementOfSet, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			owner := withInventory("argocd_hubs_cluster.open-cluster-management.io_Placement")
			definition, _, _ := strings.Cut(owner, "status:")
			enterHistory(t, chartWith("workers", hookPool).and(edits{
				"flux/pools.yaml": definition, "pools/set.yaml": setOfClusters, "pools/placement.yaml": c.placement, "pools/east.yaml": taintedCluster,
			}))
			scene := newHookScene(t, hookPool)
			scene.cluster.Kinds = append(scene.cluster.Kinds, fakekube.Kind{Group: "argoproj.io", Version: "v1alpha1", Resource: "applicationsets", Kind: "ApplicationSet"})
			stored := []string{owner, setOfClusters, placementOfSet, strings.Replace(taintedCluster, "auto-detect", "Amazon", 1)}
			storeUnshipped(t, scene.cluster, strings.Join(stored, "---\n"), c.mayRead)
			run := func(args ...string) program.Result {
				return program.RunLive(t, scene.kubeconfig, append(args, "-f", ".", "--base", "live")...)
			}

			// Without its cluster Secrets, the set itself needs an approval against any cluster.
			require.Zero(t, run("approve", "ApplicationSet/argocd/pools", "--reason", "reviewed").Code)
			got := run("check", "--require-approval")
			if c.blocked {
				require.Equal(t, program.ExitFindings, got.Code, got)
				assert.Contains(t, got.Stdout, "Placement argocd/hubs")
				require.Zero(t, run("approve", "Placement/argocd/hubs", "--reason", "reviewed").Code)
				got = run("check", "--require-approval")
			}
			assert.Zero(t, got.Code, got)
		})
	}
}
