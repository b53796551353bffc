package explain

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const threeDaysAfterDeletion = "2026-11-04T12:00:00Z"

// explainRetired explains a healthy pool and the Cluster retired, whose OpenStackCluster holds its deletion.
func explainRetired(t *testing.T, flags ...string) program.Result {
	t.Helper()
	input := filepath.Join(casetest.Dir(t, "deletion-past-last-pool-a"), "input.yaml")
	return program.Run(t, append([]string{"explain", "-f", input, "--now", threeDaysAfterDeletion}, flags...)...)
}

func TestClusterStuckInDeletionIsNamedBesideThePools(t *testing.T) {
	const line = "Cluster default/retired has no pool left, but is Stuck in deletion. OpenStackCluster/retired: "
	for name, test := range map[string]struct {
		flags     []string
		wantNamed bool
	}{
		"all namespaces":       {flags: []string{"-A"}, wantNamed: true},
		"below a table":        {flags: []string{"-A", "--show-labels"}, wantNamed: true},
		"only what is Stuck":   {flags: []string{"-A", "--health", "Stuck"}, wantNamed: true},
		"Markdown":             {flags: []string{"-A", "-o", "markdown"}, wantNamed: true},
		"only what is Healthy": {flags: []string{"-A", "--health", "Healthy"}},
		"another cluster":      {flags: []string{"-A", "--cluster", "xyz"}},
		"a named pool":         {flags: []string{"md/xyz-md"}},
		"rows for scripts":     {flags: []string{"-A", "--no-headers"}},
		"no rows for scripts":  {flags: []string{"-A", "--no-headers", "--health", "Stuck"}},
		"names":                {flags: []string{"-A", "-o", "name"}},
		"metrics":              {flags: []string{"-A", "-o", "prometheus"}},
	} {
		t.Run(name, func(t *testing.T) {
			got := explainRetired(t, append(test.flags, "--fail-on", "warning")...)
			assert.Equal(t, program.ExitOK, got.Code, got.Stderr)
			if test.wantNamed {
				assert.Contains(t, got.Stdout, line)
			} else {
				assert.NotContains(t, got.Stdout, "retired")
			}
		})
	}
}

type stuckCluster struct{ Kind, Name, HeldBy string }

func stuckClustersOf(t *testing.T, got program.Result) []stuckCluster {
	t.Helper()
	var doc struct{ StuckClusters []stuckCluster }
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &doc), got.Stderr)
	return doc.StuckClusters
}

func TestStuckClustersSurviveShards(t *testing.T) {
	merge := []string{"report", "merge", "-o", "json"}
	for _, shard := range []string{"1/2", "2/2"} {
		file := filepath.Join(t.TempDir(), "shard.json")
		require.NoError(t, os.WriteFile(file, []byte(explainRetired(t, "-A", "--shard", shard, "-o", "json").Stdout), 0o600))
		merge = append(merge, file)
	}

	want := []stuckCluster{{Kind: "Cluster", Name: "retired", HeldBy: "OpenStackCluster/retired"}}
	assert.Equal(t, want, stuckClustersOf(t, explainRetired(t, "-A", "-o", "json")))
	assert.Equal(t, want, stuckClustersOf(t, program.Run(t, merge...)))
}

// The Cluster of a HostedCluster is in the namespace of its control plane, and waits for its infrastructure.
const deletedHostedCluster = `
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, resourceVersion: "1", deletionTimestamp: "2026-11-01T12:00:00Z", finalizers: [hypershift.openshift.io/finalizer]}
spec: {infraID: orchard-x1}
status: {conditions: [{type: Available, status: "True"}]}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: orchard-x1, namespace: clusters-orchard, resourceVersion: "1", deletionTimestamp: "2026-11-01T12:01:00Z", finalizers: [cluster.cluster.x-k8s.io]}
spec:
  controlPlaneRef: {apiVersion: hypershift.openshift.io/v1beta1, kind: HostedControlPlane, name: orchard}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSCluster, name: orchard}
status: {phase: Deleting}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata: {name: orchard, namespace: clusters-orchard, resourceVersion: "1", deletionTimestamp: "2026-11-01T12:02:00Z", finalizers: [awscluster.infrastructure.cluster.x-k8s.io]}
`

func TestDeletionOfAHostedClusterIsFollowed(t *testing.T) {
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds, fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Resource: "awsclusters", Kind: "AWSCluster"})
	server.Add(t, deletedHostedCluster)
	explain := func(args ...string) program.Result {
		return program.Run(t, slices.Concat([]string{"explain", "-n", "clusters", "--now", threeDaysAfterDeletion}, args, connect(t, server))...)
	}

	assert.Equal(t, []stuckCluster{{Kind: "HostedCluster", Name: "orchard", HeldBy: "AWSCluster/orchard"}}, stuckClustersOf(t, explain("-o", "json")))
	assert.Contains(t, explain().Stdout, "kubectl rollout-pin explain hostedcluster/orchard -n clusters")
	assert.Contains(t, explain("hostedcluster/orchard").Stdout, "kubectl logs -n clusters-orchard deployment/capi-provider")
}

func TestFinalizersAreRemovedOnlyAfterTheInstancesAreGone(t *testing.T) {
	input := fixture.Read(t, filepath.Join(casetest.Dir(t, "deleted-controller-a"), "input.yaml"))
	explain := func(input string) string {
		return program.RunWithInput(t, input, "explain", "np/pears", "-f", "-", "--now", threeDaysAfterDeletion).Stdout
	}

	assert.Contains(t, explain(input), "make sure that they are gone; only then remove the finalizers")

	withoutDeployments := explain(replacing("kind: Deployment", "kind: StatefulSet")(input))
	assert.Contains(t, strings.ToLower(withoutDeployments), "the input lacks deployment capi-provider")
	assert.NotContains(t, withoutDeployments, "remove the finalizers")
}
