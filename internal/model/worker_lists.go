package model

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"

// WorkerList describes one list below workers, in a Cluster's topology or in a ClusterClass.
type WorkerList struct {
	Kind  GroupKind
	Field string
	// NameLabel is the label of a generated pool that has the name of its entry.
	NameLabel string
}

// WorkerLists has the list of each kind of worker pool.
var WorkerLists = []WorkerList{
	{MachineDeploymentKind, "machineDeployments", wellknown.TopologyDeploymentNameLabel},
	{MachinePoolKind, "machinePools", wellknown.TopologyPoolNameLabel},
}

// WorkerListOf returns the list of MachinePools for that kind, and otherwise that of MachineDeployments.
func WorkerListOf(kind string) WorkerList {
	if kind == MachinePoolKind.Kind {
		return WorkerLists[1]
	}
	return WorkerLists[0]
}
