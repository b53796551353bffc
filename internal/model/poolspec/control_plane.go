package poolspec

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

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

// EntryHasMembers is HasMembers for an entry of spec.topology.workers.machineDeployments, whose Machines also get the
// labels that its ClusterClass sets. class and the existing pool may be nil.
func EntryHasMembers(entry model.Value, class, existing *model.Object) bool {
	if HasMemberLabel(entry) || existing != nil && HasMembers(existing) {
		return true
	}
	return class != nil && slices.ContainsFunc(class.Find("spec", "workers", "machineDeployments").Items(), func(worker model.Value) bool {
		isLabelled := HasMemberLabel(worker) || HasMemberLabel(worker.Find("template")) // The latter is for v1beta1.
		return isLabelled && worker.Find("class").Text() == entry.Find("class").Text()
	})
}

// OnDeleteAdviceForMembers replaces all advice to delete the outdated Machines of a pool that has members.
const OnDeleteAdviceForMembers = "etcd may not be able to spare a member, so replace the old machines one at a time by your provider's procedure, " +
	"or change the strategy to RollingUpdate, which replaces them all"
