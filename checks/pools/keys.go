package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Kinds that explanations describe or read.
var (
	ClusterKind           = model.ClusterKind
	MachineDeploymentKind = model.MachineDeploymentKind
	MachinePoolKind       = model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachinePool"}
	KubeadmPlaneKind      = model.GroupKind{Group: wellknown.ControlPlaneGroup, Kind: "KubeadmControlPlane"}

	machineSetKind    = model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineSet"}
	machineKind       = model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "Machine"}
	kubeadmConfigKind = model.GroupKind{Group: wellknown.BootstrapGroup, Kind: "KubeadmConfig"}
	nodeKind          = model.GroupKind{Kind: "Node"}
)

const revisionAnnotation = "machinedeployment.clusters.x-k8s.io/revision"

// entryLabels are the labels that have a pool's name in its Cluster's topology.
var entryLabels = map[model.GroupKind]string{
	MachineDeploymentKind: wellknown.TopologyDeploymentNameLabel,
	MachinePoolKind:       wellknown.TopologyPoolNameLabel,
}

// Relevant reports whether objects of the kind can matter to an explanation;
// readers drop the others early.
func Relevant(gk model.GroupKind) bool {
	switch gk {
	case nodeKind, deploymentKind, crdKind:
		return true
	}
	return rollout.Reads(gk)
}
