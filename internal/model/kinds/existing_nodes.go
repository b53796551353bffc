package kinds

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// ActsOnExistingNodes reports whether the mere creation of an object can restart or replace nodes, as that of a
// MachineConfig does. It is false for an object that adds a pool or a cluster.
func ActsOnExistingNodes(o *model.Object) bool {
	switch o.GroupKind() {
	case ControlPlaneMachineSet: // It adopts the running control plane, and replaces each machine that differs.
		return o.Find("spec", "state").Text() != "Inactive" // Without a state, the one that the cluster has stays.
	case ClusterVersion:
		return o.Find("spec", "desiredUpdate").Exists()
	case clusterCurator, PerformanceProfile:
		return true
	}
	return o.Group() == wellknown.MachineConfigGroup
}
