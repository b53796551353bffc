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
