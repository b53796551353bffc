package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
)

const (
	clusterGroup      = "cluster.x-k8s.io"
	controlPlaneGroup = "controlplane." + clusterGroup
	hyperShiftGroup   = "hypershift.openshift.io"
)

// Kinds that explanations speak about or rest on.
var (
	ClusterKind           = checks.GroupKind{Group: clusterGroup, Kind: "Cluster"}
	MachineDeploymentKind = checks.GroupKind{Group: clusterGroup, Kind: "MachineDeployment"}
	MachinePoolKind       = checks.GroupKind{Group: clusterGroup, Kind: "MachinePool"}
	KubeadmPlaneKind      = checks.GroupKind{Group: controlPlaneGroup, Kind: "KubeadmControlPlane"}

	machineSetKind = checks.GroupKind{Group: clusterGroup, Kind: "MachineSet"}
	machineKind    = checks.GroupKind{Group: clusterGroup, Kind: "Machine"}
	configKind     = checks.GroupKind{Group: "bootstrap." + clusterGroup, Kind: "KubeadmConfig"}
	nodeKind       = checks.GroupKind{Kind: "Node"}
)

const (
	revisionAnnotation    = "machinedeployment.clusters.x-k8s.io/revision"
	holdAnnotation        = "topology.cluster.x-k8s.io/hold-upgrade-sequence"
	deferAnnotation       = "topology.cluster.x-k8s.io/defer-upgrade"
	concurrencyAnnotation = "topology.cluster.x-k8s.io/upgrade-concurrency"
	deploymentLabel       = "cluster.x-k8s.io/deployment-name"
	topologyOwnedLabel    = "topology.cluster.x-k8s.io/owned"
)

// entryLabels hold the name of a pool in the topology that made it.
var entryLabels = map[checks.GroupKind]string{
	MachineDeploymentKind: "topology.cluster.x-k8s.io/deployment-name",
	MachinePoolKind:       "topology.cluster.x-k8s.io/pool-name",
}

// Relevant reports whether objects of the kind can matter to an explanation;
// readers drop the others early.
func Relevant(gk checks.GroupKind) bool {
	return gk == nodeKind || gk == managerKind || gk == crdKind || rollout.Reads(gk)
}
