package conditions

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestClassifyTopology(t *testing.T) {
	for reason, want := range map[string]TopologyState{
		"ReconcileFailed":                   TopologyFails,
		"TopologyReconcileFailed":           TopologyFails,
		"InternalError":                     TopologyFails,
		"SomethingNewFailed":                TopologyFails,
		"SomethingNew":                      TopologyUnrecognized,
		"ClusterClassNotReconciled":         TopologyAwaitsClass,
		"ControlPlaneUpgradePending":        TopologyUpgradePending,
		"LifecycleHookBlocking":             TopologyHookBlocks,
		"Paused":                            TopologyPaused,
		"ClusterUpgrading":                  TopologyWorks,
		"MachineDeploymentsUpgradeDeferred": TopologyWorks,
	} {
		assert.Equal(t, want, ClassifyTopology(Condition{Type: TopologyReconciled, Status: "False", Reason: reason}), reason)
	}

	assert.Equal(t, TopologyWorks, ClassifyTopology(Condition{}))
}
