package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	clusterGroup      = "cluster.x-k8s.io"
	controlPlaneGroup = "controlplane." + clusterGroup
	hyperShiftGroup   = "hypershift.openshift.io"
)

// Kinds that explanations describe or read.
var (
	ClusterKind           = model.GroupKind{Group: clusterGroup, Kind: "Cluster"}
	MachineDeploymentKind = model.GroupKind{Group: clusterGroup, Kind: "MachineDeployment"}
	MachinePoolKind       = model.GroupKind{Group: clusterGroup, Kind: "MachinePool"}
	KubeadmPlaneKind      = model.GroupKind{Group: controlPlaneGroup, Kind: "KubeadmControlPlane"}

	machineSetKind    = model.GroupKind{Group: clusterGroup, Kind: "MachineSet"}
	machineKind       = model.GroupKind{Group: clusterGroup, Kind: "Machine"}
	kubeadmConfigKind = model.GroupKind{Group: "bootstrap." + clusterGroup, Kind: "KubeadmConfig"}
	nodeKind          = model.GroupKind{Kind: "Node"}
)

const (
	revisionAnnotation    = "machinedeployment.clusters.x-k8s.io/revision"
	holdAnnotation        = "topology.cluster.x-k8s.io/hold-upgrade-sequence"
	deferAnnotation       = "topology.cluster.x-k8s.io/defer-upgrade"
	concurrencyAnnotation = "topology.cluster.x-k8s.io/upgrade-concurrency"
	deploymentLabel       = "cluster.x-k8s.io/deployment-name"
	topologyOwnedLabel    = "topology.cluster.x-k8s.io/owned"
)

// entryLabels are the labels that have a pool's name in its Cluster's topology.
var entryLabels = map[model.GroupKind]string{
	MachineDeploymentKind: "topology.cluster.x-k8s.io/deployment-name",
	MachinePoolKind:       "topology.cluster.x-k8s.io/pool-name",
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
