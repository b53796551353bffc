package pools

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMachinePoolDoesNotWaitForAMachineDeployment(t *testing.T) {
	upgradingDeployment := strings.ReplaceAll(samplePool, "md-0", "first")
	const machinePool = `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: md-0, namespace: default, labels: {topology.cluster.x-k8s.io/pool-name: workers}}
spec: {clusterName: shop, replicas: 2, template: {spec: {version: v1.33.1}}}
status: {replicas: 2, readyReplicas: 2}
`
	pool := explained(t, upgradingDeployment+machinePool,
		"{paused: false}", "{topology: {version: v1.34.0, workers: {machinePools: [{name: workers}]}}}")

	assert.Contains(t, summary(pool), "spec.topology.version")
	assert.NotContains(t, pool.WaitingFor, ForConcurrency)
}

func TestControlPlaneWaitsOnlyForUnpinnedWorkers(t *testing.T) {
	const olderWorkers = `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: gpu, namespace: default, labels: {topology.cluster.x-k8s.io/deployment-name: gpu}}
spec: {clusterName: shop, replicas: 1, template: {spec: {version: v1.31.0}}}
`
	for _, tt := range []struct {
		name, entry    string
		wantWaitingFor []string
	}{
		{name: "unpinned", entry: "{name: gpu}", wantWaitingFor: []string{ForChain}},
		{name: "pinned", entry: "{name: gpu, version: v1.31.0}"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			controlPlane := explained(t, sampleControlPlane+olderWorkers,
				"spec: {controlPlaneRef:", "spec: {topology: {version: v1.34.0, workers: {machineDeployments: ["+tt.entry+"]}}, controlPlaneRef:")

			assert.Contains(t, summary(controlPlane), "spec.topology.version")
			assert.ElementsMatch(t, tt.wantWaitingFor, controlPlane.WaitingFor)
		})
	}
}
