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
	{Group: "policy.open-cluster-management.io", Version: "v1", Resource: "configurationpolicies", Kind: "ConfigurationPolicy"},
	{Group: "application.giantswarm.io", Version: "v1alpha1", Resource: "apps", Kind: "App"},
	{Group: "kappctrl.k14s.io", Version: "v1alpha1", Resource: "apps", Kind: "App"},
	{Group: "machine.openshift.io", Version: "v1", Resource: "controlplanemachinesets", Kind: "ControlPlaneMachineSet"},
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
	const app = "{apiVersion: application.giantswarm.io/v1alpha1, kind: App, metadata: {name: edge, namespace: prod}, spec: {name: cluster-aws}}\n"
	run := func(manifests ...string) program.Result {
		scene := newHookScene(t, append(manifests, hookPool)...)
		storeUnshipped(t, scene.cluster, app+"---\n"+withInventory("prod_edge_application.giantswarm.io_App"), false)
		return scene.run(t, "flux", "applied", "--require-approval")
	}

	blocked := run()
	require.Equal(t, program.ExitFindings, blocked.Code, blocked)
	assert.Contains(t, blocked.Stdout, "may include pools")
	approved := run(approvalAskedFor(t, blocked.Stdout))
	assert.Zero(t, approved.Code, approved)
}

func TestAJobBlocksTheRemovalOfAnUnreadableWrapperOnlyIfItWasApproved(t *testing.T) {
	addOn := strings.Replace(workWithRelease(""), "HelmRelease", "Dashboard", 1)
	withPool := strings.NewReplacer("helm.toolkit.fluxcd.io/v2", "cluster.x-k8s.io/v1beta1", "HelmRelease", "MachineDeployment").Replace(workWithRelease(""))
	run := func(stored string, mayRead bool, manifests ...string) program.Result {
		scene := newHookScene(t, append(manifests, hookPool)...)
		storeUnshipped(t, scene.cluster, stored+"---\n"+withInventory("prod_edge_work.open-cluster-management.io_ManifestWork"), mayRead)
		return scene.run(t, "flux", "applied", "--require-approval")
	}

	kept := run(withPool, false, withPool)
	require.Equal(t, program.ExitFindings, kept.Code, "a pool in an unreadable wrapper must not sync without an approval: %v", kept)
	removed := run(withPool, false, approvalAskedFor(t, kept.Stdout))
	require.Equal(t, program.ExitFindings, removed.Code, removed)
	assert.Contains(t, removed.Stdout, "may include pools")
	readable := run(withPool, true)
	assert.Equal(t, program.ExitFindings, readable.Code, readable)

	for name, got := range map[string]program.Result{
		"an approved removal":       run(withPool, false, approvalAskedFor(t, removed.Stdout)),
		"a kept add-on":             run(addOn, false, addOn),
		"a removed add-on":          run(addOn, false),
		"a removed readable add-on": run(addOn, true),
	} {
		assert.Zero(t, got.Code, "%s: %v", name, got)
	}
}

func TestAJobPrunesAnOrdinaryAddOn(t *testing.T) {
	for _, id := range []string{"prod_web_apps_Deployment", "prod_web__ConfigMap", "prod_web__Secret", "prod_web_platform.example.com_WorkerGroup"} {
		scene := newHookScene(t, hookPool)
		storeUnshipped(t, scene.cluster, withInventory(id), false)
		got := scene.run(t, "flux", "applied", "--require-approval")
		assert.Zero(t, got.Code, "%s: %v", id, got)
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
		code             int
		says             string
	}{
		"edited under Flux":       {"flux", edited + settings, flag, program.ExitFindings, "WorkerGroup"},
		"edited under Argo CD":    {"argocd", edited, flag, program.ExitFindings, "WorkerGroup"},
		"the revision drops them": {"flux", edited + "-- .rollout-pin.yaml --\nmachineKinds: []\n", flag, program.ExitFindings, "WorkerGroup"},
		"unchanged":               {"flux", stored + settings, flag, program.ExitOK, "PASSED"},
		"an older Job":            {"flux", stored + settings, "--require-approval", program.ExitOK, "the Job lacks WorkerGroup.platform.example.com"},
	} {
		t.Run(name, func(t *testing.T) {
			scene := newHookScene(t, hookPool, c.next)
			storeUnshipped(t, scene.cluster, stored, c.flag == flag)
			got := scene.run(t, c.tool, "pools", c.flag)
			assert.Equal(t, c.code, got.Code, got)
			assert.Contains(t, got.Stdout, c.says)
		})
	}
}

// The Job would otherwise stop every sync of an Advanced Cluster Management hub.
func TestAJobBlocksNoWrapperOfAnotherManager(t *testing.T) {
	const (
		config = "{apiVersion: machineconfiguration.openshift.io/v1, kind: MachineConfig, metadata: {name: a}, spec: {osImageURL: os-a}}"
		group  = "{apiVersion: platform.example.com/v1, kind: WorkerGroup, metadata: {name: a}, spec: {image: os-a}}"
		policy = "{apiVersion: policy.open-cluster-management.io/v1, kind: ConfigurationPolicy, metadata: {name: a, namespace: prod}, " +
			"spec: {remediationAction: enforce, object-templates: [{complianceType: musthave, objectDefinition: %s}]}}\n"
		work      = "{apiVersion: work.open-cluster-management.io/v1, kind: ManifestWork, metadata: {name: a, namespace: prod}, spec: {workload: {manifests: [%s]}}}\n"
		configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: prod}, data: {a.yaml: %q}}\n"
		kappApp   = "{apiVersion: kappctrl.k14s.io/v1alpha1, kind: App, metadata: {name: a, namespace: prod}, spec: {fetch: [{inline: {paths: {a.yaml: %q}}}]}}\n"
	)
	for kind, inner := range map[string]string{"MachineConfig": config, "WorkerGroup": group} {
		for name, wrapper := range map[string]string{"policy": policy, "ManifestWork": work, "ConfigMap": configMap, "kapp App": kappApp} {
			stored := fmt.Sprintf(wrapper, inner)
			for edit, next := range map[string]string{"unchanged": stored, "edited": strings.Replace(stored, "os-a", "os-b", 1)} {
				t.Run(kind+" in a "+name+", "+edit, func(t *testing.T) {
					for _, mayRead := range []bool{false, true} {
						scene := newHookScene(t, hookPool, next)
						storeUnshipped(t, scene.cluster, stored, mayRead)
						for _, tool := range []string{"flux", "argocd"} {
							got := scene.run(t, tool, "pools", "--require-approval", "--machine-kinds=WorkerGroup.platform.example.com")
							assert.Zero(t, got.Code, "%s, readable %t: %v", tool, mayRead, got)
						}
					}
				})
			}
		}
	}
}

func TestAJobPassesAControlPlaneSetThatItCannotRead(t *testing.T) {
	const set = "{apiVersion: machine.openshift.io/v1, kind: ControlPlaneMachineSet, metadata: {name: cluster, namespace: prod}, spec: {state: Active}}\n"
	scene := newHookScene(t, hookPool, set)
	storeUnshipped(t, scene.cluster, set, false)
	for _, tool := range []string{"flux", "argocd"} {
		got := scene.run(t, tool, "pools", "--require-approval")
		assert.Zero(t, got.Code, "%s: %v", tool, got)
	}
}

// The cluster shows that no NodePool uses the ConfigMap.
func TestAJobPassesAnUnusedNodeConfiguration(t *testing.T) {
	const config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: tuning, namespace: prod}, " +
		"data: {config: '{apiVersion: machineconfiguration.openshift.io/v1, kind: MachineConfig, spec: {kernelType: default}}'}}\n"
	for name, manifests := range map[string][]string{
		"unchanged": {hookPool, config},
		"edited":    {hookPool, strings.Replace(config, "default", "realtime", 1)},
		"pruned":    {hookPool},
	} {
		t.Run(name, func(t *testing.T) {
			scene := newHookScene(t, manifests...)
			storeUnshipped(t, scene.cluster, config+"---\n"+withInventory("prod_tuning__ConfigMap"), false)
			for tool, unit := range map[string]string{"flux": "applied", "argocd": "pools"} {
				got := scene.run(t, tool, unit, "--require-approval")
				assert.Zero(t, got.Code, "%s: %v", tool, got)
			}
		})
	}
}
