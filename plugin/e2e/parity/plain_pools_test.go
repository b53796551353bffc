package parity

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// A preflight sees the manifests of one sync, so only the cluster can show the other pools of an upgraded provider.
func TestProviderUpgradeUnderAPreflightsRole(t *testing.T) {
	topology, err := parseObjects([]byte(`---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: lab, namespace: elsewhere}
spec:
  topology: {classRef: {name: standard}, version: v1.36.2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: standard, namespace: elsewhere}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: OpenStackClusterTemplate, name: standard}
`))
	require.NoError(t, err)
	rules := append(role(t, shippedRoles, "flux/rollout-pin/clusters/install.yaml"), listsOfCheckOnly...)

	for _, test := range []struct {
		name     string
		others   []*object
		wantCode int
		wantText string
	}{
		{name: "only plain pools", wantCode: program.ExitOK, wantText: "none comes from a ClusterClass"},
		{name: "a ClusterClass in another namespace", others: topology, wantCode: program.ExitFindings, wantText: "may have a say in when the machines of"},
	} {
		t.Run(test.name, func(t *testing.T) {
			tr := firstTrial(t, "plain-pools-a", readChange)
			tr.held = append(tr.held, test.others...)
			onlyProvider := listFile(t, editedObjects(tr))

			result, _ := load(t, fakeServer, tr).run(t, rules, gate([]string{"-f", onlyProvider, "-o", "json"}, "live")...)
			assert.Equal(t, test.wantCode, result.Code, result.Stdout+result.Stderr)
			assert.Contains(t, result.Stdout, test.wantText)
		})
	}
}
