package verdict

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// PoolWithReplicasAt returns the verdict "does not roll" for the pool whose replicas are in a field of o. It names
// the pool's Cluster only if that is o.
func PoolWithReplicasAt(o *model.Object, field string) *rollout.Rollout {
	r := &rollout.Rollout{Namespace: o.Namespace, Cluster: o.Name, Rolls: rollout.No, Because: []rollout.Cause{}}
	entryName := o.Follow(strings.TrimSuffix(field, ".replicas")).Find("name").Text()
	switch {
	case strings.HasPrefix(field, "spec.topology.workers.machineDeployments"):
		r.Kind, r.Pool = "MachineDeployment", entryName
	case strings.HasPrefix(field, "spec.topology.workers.machinePools"):
		r.Kind, r.Pool = "MachinePool", entryName
	case strings.HasPrefix(field, "spec.topology.controlPlane"):
		r.Kind = "ControlPlane"
	default:
		r.Group, r.Kind, r.Name, r.Cluster = o.Group(), o.Kind, o.Name, ""
	}
	return r
}
