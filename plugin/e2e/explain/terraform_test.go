package explain

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// These tests serve what the Terraform provider's controller wrote in a real run.

const (
	storedVariables = `
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: workers-settings
  namespace: shop
  resourceVersion: "7"
  labels: {captf.io/variables: "true", set-by-hand: "true"}
data: {flavor: small, added-by-hand: a}
`
	variablesManifest = `
---
apiVersion: v1
kind: ConfigMap
metadata: {name: workers-settings, namespace: shop, labels: {captf.io/variables: "true"}}
data: {flavor: small}
---
apiVersion: v1
kind: Secret
metadata: {name: workers-private, namespace: shop, labels: {captf.io/variables: "true"}}
stringData: {quota: "100"}
`
	terraformPoolManifest = `
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachinePool
metadata: {name: workers, namespace: shop, labels: {cluster.x-k8s.io/cluster-name: shop}}
spec:
  source: {image: registry.example/modules/pool:v1}
  membershipRefreshIntervalSeconds: 3600
  variables: {flavor: medium, note: one}
  variablesFrom: [{configMapRef: {name: workers-settings}}, {secretRef: {name: workers-private}}]
`
	reconciledEvent = `
---
apiVersion: v1
kind: Event
metadata: {name: workers.1, namespace: shop}
involvedObject: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: TerraformMachinePool, name: workers, namespace: shop}
type: Warning
reason: ConditionChanged
message: "Reconciling: False/Reconciled"
lastTimestamp: "2027-01-08T16:15:25Z"
`
)

func recordedTerraformObjects(t *testing.T, caseName string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(casetest.Dir(t, caseName), "objects.yaml"))
	require.NoError(t, err)
	return string(text)
}

func terraformKubeconfig(t *testing.T, objects string) string {
	t.Helper()
	const group = "infrastructure.cluster.x-k8s.io"
	s := fakekube.New(t)
	s.Kinds = fixture.ClusterAPIServer(t).Kinds
	s.Kinds = append(s.Kinds,
		fakekube.Kind{Version: "v1", Resource: "configmaps", Kind: "ConfigMap"},
		fakekube.Kind{Group: group, Version: "v1alpha1", Resource: "terraformclusters", Kind: "TerraformCluster"},
		fakekube.Kind{Group: group, Version: "v1alpha1", Resource: "terraformmachinepools", Kind: "TerraformMachinePool"})
	s.Add(t, recordedAMinuteAgo(t, objects))
	return s.Kubeconfig(t, "shop", "east")
}

// recordedAMinuteAgo moves all times of a recording alike, because wait reads the real clock.
func recordedAMinuteAgo(t *testing.T, objects string) string {
	t.Helper()
	timestamp := regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)
	parse := func(text string) time.Time {
		parsed, err := time.Parse(time.RFC3339, text)
		require.NoError(t, err)
		return parsed
	}
	age := time.Since(parse(slices.Max(timestamp.FindAllString(objects, -1))))
	return timestamp.ReplaceAllStringFunc(objects, func(text string) string { return parse(text).Add(age - time.Minute).Format(time.RFC3339) })
}

// withClusterCondition sets a condition of the TerraformCluster, which comes before the pool in a recording.
func withClusterCondition(t *testing.T, objects, conditionType, oldReason, reason string) string {
	t.Helper()
	old := "reason: " + oldReason + "\n    status: 'True'\n    type: " + conditionType
	require.Contains(t, objects, old)
	return strings.Replace(objects, old, "reason: "+reason+"\n    status: 'False'\n    type: "+conditionType, 1)
}

func TestWaitFollowsTerraformApplies(t *testing.T) {
	settled := recordedTerraformObjects(t, "captf-pending-edit-guard")
	clusterFailed := withClusterCondition(t, settled, "ApplyJobSucceeded", "ApplySucceeded", "DestructivePlanBlocked")
	for _, test := range []struct {
		name, objects, target string
		wantCode              int
		wantText              string
	}{
		{name: "all is applied", objects: settled, target: "cluster/shop", wantCode: program.ExitOK, wantText: "Healthy"},
		{
			name: "the pool's apply runs", objects: recordedTerraformObjects(t, "captf-pending-edit-a"), target: "mp/workers",
			wantCode: waitTimedOut, wantText: "ApplyRunning",
		},
		{
			name: "the pool's apply has failed", objects: recordedTerraformObjects(t, "captf-pending-edit-failed-a"), target: "mp/workers",
			wantCode: program.ExitFindings, wantText: "the apply failed on a precondition",
		},
		{
			name: "the cluster's apply runs", objects: withClusterCondition(t, settled, "InputsApplied", "InputsApplied", "ApplyRunning"), target: "cluster/shop",
			wantCode: waitTimedOut, wantText: "TerraformCluster/shop: a Job is applying its module",
		},
		{name: "the cluster's plan is blocked", objects: clusterFailed, target: "cluster/shop", wantCode: program.ExitFindings, wantText: "DestructivePlanBlocked"},
		{
			name: "another apply may repair the cluster", objects: withClusterCondition(t, clusterFailed, "InputsApplied", "InputsApplied", "ApplyRunning"),
			target: "cluster/shop", wantCode: waitTimedOut, wantText: "a Job is applying its module",
		},
		{name: "only a pool of that cluster is awaited", objects: clusterFailed, target: "mp/workers", wantCode: program.ExitOK, wantText: "Healthy"},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := program.RunLive(t, terraformKubeconfig(t, test.objects), "wait", test.target, "--timeout", "1ms")
			assert.Equal(t, test.wantCode, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout+got.Stderr, test.wantText)
		})
	}
}

func TestWaitForAnEditOfTerraformCluster(t *testing.T) {
	const cluster = `
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformCluster
metadata: {name: shop, namespace: shop}
spec:
  identityRef: {kind: Secret, name: cloud}
  source: {image: registry.example/modules/cluster:v1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: shop}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: TerraformCluster, name: shop}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: workers, namespace: shop}
spec:
  clusterName: shop
  template:
    spec:
      clusterName: shop
      bootstrap: {dataSecretName: workers-bootstrap}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: TerraformMachinePool, name: workers}
`
	dir := t.TempDir()
	file := filepath.Join(dir, "cluster.yaml")
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(cluster, "cluster:v1", "cluster:v0", 1)+terraformPoolManifest), 0o600))
	fixture.CommitOnMain(t, dir)
	require.NoError(t, os.WriteFile(file, []byte(cluster+terraformPoolManifest), 0o600))

	settled := recordedTerraformObjects(t, "captf-pending-edit-guard")
	for _, test := range []struct {
		name, objects, wantText string
		wantCode                int
	}{
		{"it is applied", settled, "Healthy", program.ExitOK},
		{"its apply runs", withClusterCondition(t, settled, "InputsApplied", "InputsApplied", "ApplyRunning"), "a Job is applying its module", waitTimedOut},
		{"its apply has failed", withClusterCondition(t, settled, "ApplyJobSucceeded", "ApplySucceeded", "ApplyFailed"), "ApplyFailed", program.ExitFindings},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := program.RunLive(t, terraformKubeconfig(t, test.objects), "wait", "-f", dir, "--base-ref", "HEAD", "--timeout", "1ms")
			assert.Equal(t, test.wantCode, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout+got.Stderr, test.wantText)
		})
	}
}

// A preflight makes the same comparison as --base live. The apply may be that of a new join token.
func TestLiveGateDuringTerraformApply(t *testing.T) {
	edited := strings.Replace(variablesManifest, "small", "large", 1)
	for _, test := range []struct {
		name, manifests string
		wantCode        int
		wantText        string
	}{
		{name: "nothing changes", manifests: terraformPoolManifest + variablesManifest, wantCode: program.ExitOK, wantText: "passes"},
		{name: "a variable changes", manifests: terraformPoolManifest + edited, wantCode: program.ExitFindings, wantText: "data.flavor small -> large"},
		{name: "the pool is delivered separately", manifests: edited, wantCode: program.ExitFindings, wantText: "data.flavor small -> large"},
	} {
		t.Run(test.name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "manifests.yaml")
			require.NoError(t, os.WriteFile(file, []byte(test.manifests), 0o600))
			kubeconfig := terraformKubeconfig(t, recordedTerraformObjects(t, "captf-pending-edit-a")+storedVariables)

			got := program.RunLive(t, kubeconfig, "check", "-f", file, "--base", "live", "--require-approval", "--fail-on", "warning")
			assert.Equal(t, test.wantCode, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout, test.wantText)
		})
	}
}

func TestEventOfFinishedTerraformApplyIsNoProblem(t *testing.T) {
	explain := func(event string) string {
		objects := recordedTerraformObjects(t, "captf-pending-edit-guard") + event
		return program.RunWithInput(t, objects, "explain", "-f", "-", "mp/workers", "-n", "shop", "--now", "2027-01-08T16:15:26Z").Stdout
	}
	assert.NotContains(t, explain(reconciledEvent), "Warning Event")
	assert.Contains(t, explain(strings.Replace(reconciledEvent, "Reconciling: False/Reconciled", "the state is locked", 1)), "the state is locked")
}
