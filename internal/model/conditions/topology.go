package conditions

import (
	"slices"
	"strings"
)

// TopologyReconciled is the condition of a Cluster that its topology controller writes.
const TopologyReconciled = "TopologyReconciled"

// TopologyState is what that condition says.
type TopologyState int

// The states of a topology.
const (
	// TopologyWorks is reconciled, or in a phase that every healthy Cluster passes through.
	TopologyWorks TopologyState = iota
	// TopologyUpgradePending holds an upgrade back until another part is done.
	TopologyUpgradePending
	// TopologyAwaitsClass waits for its ClusterClass, which is brief unless that fails.
	TopologyAwaitsClass
	TopologyPaused
	TopologyHookBlocks
	TopologyFails
	// TopologyUnrecognized has a reason of a newer release, which may be a wait or a failure.
	TopologyUnrecognized
)

var routineTopologyReasons = []string{
	"ClusterUpgrading", "ClusterCreating", "Deleting", "Deleted", "MachineDeploymentsCreatePending", "MachinePoolsCreatePending",
	"MachineDeploymentsUpgradeDeferred", "MachinePoolsUpgradeDeferred",
}

// ClassifyTopology reads TopologyReconciled, which may be zero, in both API versions. Cluster API has so far
// added reasons only for normal phases, so one that is not known is no proof of a failure.
func ClassifyTopology(c Condition) TopologyState {
	switch {
	case c.Type == "", c.True():
		return TopologyWorks
	case strings.HasSuffix(c.Reason, "Failed"):
		return TopologyFails
	case c.HookBlocks():
		return TopologyHookBlocks
	case c.Reason == "Paused":
		return TopologyPaused
	case strings.HasSuffix(c.Reason, "UpgradePending"):
		return TopologyUpgradePending
	case c.Reason == "ClusterClassNotReconciled":
		return TopologyAwaitsClass
	case slices.Contains(routineTopologyReasons, c.Reason):
		return TopologyWorks
	case c.Reason == "", IsFailure(c):
		return TopologyFails
	}
	return TopologyUnrecognized
}
