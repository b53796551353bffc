package size

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestTopologyEntriesAgreeWithASearch(t *testing.T) {
	var clusters []*model.Object
	for i := range 3 { // one more than it keeps
		snapshot, err := manifests.Read(fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: fleet}
spec:
  topology:
    controlPlane: {replicas: %[1]d1}
    workers:
      machineDeployments: [{name: web, replicas: %[1]d2}, {name: web, replicas: %[1]d3}, {name: db, replicas: %[1]d4}]
      machinePools: [{name: web, replicas: %[1]d5}]
`, i+1))
		require.NoError(t, err)
		clusters = append(clusters, snapshot.List(model.ClusterKind, "")...)
	}
	require.Len(t, clusters, 3)
	pools := []rollout.Rollout{
		{Kind: "KubeadmControlPlane"},
		{Kind: "MachinePool", Pool: "web"},
		{Kind: "MachineDeployment", Pool: "web"},
		{Kind: "MachineDeployment", Pool: "db"},
		{Kind: "MachineDeployment", Pool: "absent"},
	}
	var entries topologyEntries
	for _, i := range []int{0, 1, 0, 2, 1, 0} {
		for _, r := range pools {
			want, got := r.TopologyEntry(clusters[i]), entries.find(&r, clusters[i])
			assert.Equal(t, r.Pool != "absent", got.Present(), r.Subject())
			assert.Equal(t, want.Get("replicas").Text(), got.Get("replicas").Text(), r.Subject())
		}
	}
}
