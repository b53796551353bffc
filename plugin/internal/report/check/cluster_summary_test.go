package check

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
)

// Clusters of one name are told apart by their namespaces, others need none.
func TestClustersOfOneName(t *testing.T) {
	two := 2
	pool := func(namespace, cluster string) rollout.Rollout {
		return rollout.Rollout{Kind: "MachineDeployment", Namespace: namespace, Cluster: cluster, Pool: "gpu", Rolls: rollout.Yes, Machines: &two}
	}
	d := &Check{Rollouts: []rollout.Rollout{pool("a", "berlin"), pool("a", "rome"), pool("b", "berlin")}}
	assert.Equal(t, "passes without a gate: rolls 6 machines: a/berlin/gpu (2), rome/gpu (2), b/berlin/gpu (2)", VerdictOf(d).lastLine())
}
