package poolspec

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Rancher keeps its servers in MachineDeployments, where only these labels tell them from workers.
const (
	controlPlaneLabel = "cluster.x-k8s.io/control-plane"
	rancherEtcdLabel  = "rke.cattle.io/etcd-role"
)

// HasMemberLabel reports whether a Machine, or a template of Machines, is labelled as a member of a control plane.
func HasMemberLabel(machine model.Value) bool {
	labels := machine.Find("metadata", "labels")
	return labels.Find(controlPlaneLabel).Present() || labels.Find(rancherEtcdLabel).Present()
}

// HasMembers reports whether a pool's Machines are members of a control plane, which etcd may need.
func HasMembers(pool *model.Object) bool {
	switch pool.Kind {
	case "MachineDeployment", "MachineSet", "MachinePool", "NodePool":
		return HasMemberLabel(pool.Find("spec", "template"))
	}
	return true
}
