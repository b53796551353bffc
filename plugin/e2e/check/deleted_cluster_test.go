package check

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	orchardCluster = `apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: farm}
spec:
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.7-multi"}
  pullSecret: {name: login}
  sshKey: {name: ssh}
  platform: {type: KubeVirt}
`
	orchardPool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: apps, namespace: farm}
spec:
  clusterName: orchard
  replicas: 3
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.6-multi"}
  management: {upgradeType: Replace}
  platform: {type: KubeVirt, kubevirt: {compute: {cores: 4}}}
`
	meadowCluster = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: meadow, namespace: farm}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: meadow}
`
	meadowControlPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: meadow, namespace: farm}
spec:
  replicas: 5
  version: v1.32.1
  kubeadmConfigSpec: {clusterConfiguration: {dns: {imageTag: v1.11.1}}}
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: meadow}
`
	meadowPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: apps, namespace: farm}
spec:
  clusterName: meadow
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: meadow
      version: v1.32.0
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: apps}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: apps}
`
)

// prunedFolder has an Application that prunes what leaves the folder pools.
var prunedFolder = edits{"argo/pools.yaml": argoApplication, "pools/account.yaml": account}

// gateSince returns the report about everything after a revision, with single spaces.
func gateSince(t *testing.T, base string, code int, flags ...string) string {
	t.Helper()
	got := program.Run(t, append([]string{"check", "--base-ref", base, "--require-approval"}, flags...)...)
	require.Equal(t, code, got.Code, got.Stdout+got.Stderr)
	return strings.Join(strings.Fields(got.Stdout), " ")
}

func approveWorkTree(t *testing.T, args ...string) string {
	t.Helper()
	got := program.Run(t, append([]string{"approve", "--base-ref", "HEAD", "--reason", "reviewed"}, args...)...)
	require.Zero(t, got.Code, got.Stdout+got.Stderr)
	return got.Stdout
}

const (
	// markerLines matches the sources that v0.12.0 did not write.
	markerLines    = `.*(only what was reported|its owner stays)\n.*\n`
	generationLine = `.*generation: .*\n`
)

// removeFromApprovals turns the approvals into those of an earlier release.
func removeFromApprovals(t *testing.T, pattern string) {
	t.Helper()
	names, err := filepath.Glob("rollout-approvals/approval-*")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		edits{name: regexp.MustCompile(pattern).ReplaceAllString(string(text), "")}.write(t)
	}
}

func TestDeletedClusterNeedsItsOwnApproval(t *testing.T) {
	for _, tc := range []struct{ kind, name, cluster, pool string }{
		{"HostedCluster", "orchard", orchardCluster, orchardPool},
		{"Cluster", "meadow", meadowCluster, meadowPool},
	} {
		fleet := prunedFolder.and(edits{"pools/cluster.yaml": tc.cluster, "pools/pool.yaml": tc.pool})
		deleteAll := edits{"pools/cluster.yaml": "", "pools/pool.yaml": "", "pools/gpu.yaml": ""}
		named := "the whole " + tc.kind + " farm/" + tc.name

		t.Run(tc.kind+" with an empty pool", func(t *testing.T) {
			enterHistory(t, fleet.and(edits{"pools/pool.yaml": strings.Replace(tc.pool, "replicas: 3", "replicas: 0", 1)}))
			deleteAll.write(t)
			gateBothWays(t, 1, named)
			approveWorkTree(t, tc.name)
			gateSince(t, "HEAD", 0, "--max-machines", "0")
		})

		t.Run(tc.kind+" after its last pool", func(t *testing.T) {
			enterHistory(t, fleet)
			edits{"pools/pool.yaml": ""}.write(t)
			approveWorkTree(t)
			deleteAll.write(t)
			assert.Contains(t, gateSince(t, "HEAD", 1), named)

			removeFromApprovals(t, markerLines)
			gateSince(t, "HEAD", 0, "--max-machines", "3")
			approveWorkTree(t, "--dir", "pools")
			gateSince(t, "HEAD", 0)
		})

		t.Run(tc.kind+" with one old and one new entry", func(t *testing.T) {
			enterHistory(t, fleet.and(edits{"pools/gpu.yaml": strings.Replace(tc.pool, "apps", "gpu", 1)}))
			deleteAll.write(t)
			approveWorkTree(t, "apps")
			removeFromApprovals(t, markerLines)
			approveWorkTree(t, "gpu")
			gateSince(t, "HEAD", 1)
		})
	}

	t.Run("a control plane stands for its Cluster", func(t *testing.T) {
		enterHistory(t, prunedFolder.and(edits{"pools/all.yaml": meadowCluster + "---\n" + meadowControlPlane}))
		edits{"pools/all.yaml": ""}.write(t)
		approveWorkTree(t, "control-plane")
		gateSince(t, "HEAD", 0)
	})
}

// The baseline of the first edit is what v0.12.0 wrote for both, apart from the marker.
func TestOnlyAnOldBaselineCoversWhatItsReleaseDidNotReport(t *testing.T) {
	autoscaled := strings.Replace(orchardWithKey, "replicas: 3", "autoScaling: {min: 1, max: 9}", 1)
	for name, tc := range map[string]struct {
		manifests            string
		reported, unreported textEdit
	}{
		"a deleted HostedCluster": {orchardWithKey, textEdit{orchardPool, ""}, textEdit{orchardCluster, ""}},
		"a lower maximum":         {autoscaled, moreCores, textEdit{"max: 9", "max: 3"}},
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "baseline.yaml")
			enterManifests(t, tc.manifests)
			tc.reported.write(t)
			gateSince(t, "HEAD", 0, "--write-baseline", file, "--max-machines", "1")
			tc.unreported.write(t)
			gateSince(t, "HEAD", 1, "--baseline", file)

			text, err := os.ReadFile(file)
			require.NoError(t, err)
			_, withoutMarker, _ := strings.Cut(string(text), "\n")
			require.NoError(t, os.WriteFile(file, []byte(withoutMarker), 0o600))
			gateSince(t, "HEAD", 0, "--baseline", file, "--max-machines", "1")
		})
	}
}

// Stored baselines have the finding at the pool.
func TestLimitIsReportedAtAPoolOfADeletedCluster(t *testing.T) {
	enterManifests(t, orchardWithKey)
	edits{"pools/all.yaml": ""}.write(t)
	approveWorkTree(t)
	assert.Regexp(t, `rollout/too-many \S+ NodePool farm/apps`, gateSince(t, "HEAD", 1, "--max-machines", "2"))
}
