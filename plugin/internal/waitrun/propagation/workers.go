package propagation

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// workerList is a list of pools in a topology, with the label that names a pool's entry.
type workerList struct {
	kind         model.GroupKind
	field, label string
}

var workerLists = []workerList{
	{pools.MachineDeploymentKind, "machineDeployments", wellknown.TopologyDeploymentNameLabel},
	{pools.MachinePoolKind, "machinePools", wellknown.TopologyPoolNameLabel},
}

func (workers workerList) entries(cluster *model.Object) []string {
	var names []string
	for _, entry := range cluster.Get("spec", "topology", "workers", workers.field).Items() {
		names = append(names, entry.Get("name").Text())
	}
	return names
}

// EntryOf returns the name of a worker pool in its Cluster's topology. For a control plane, worker is false.
func EntryOf(o *model.Object) (entry string, worker bool) {
	for _, workers := range workerLists {
		if o.GroupKind() == workers.kind {
			entry, _ = o.Label(workers.label)
			return entry, true
		}
	}
	return "", false
}
