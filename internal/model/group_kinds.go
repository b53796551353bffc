package model

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"

// Kinds are compared with their group, because Rancher has a Cluster too, and Karpenter a NodePool.
var (
	ClusterKind             = GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "Cluster"}
	MachineDeploymentKind   = GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineDeployment"}
	ClusterClassKind        = GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "ClusterClass"}
	MachinePoolKind         = GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachinePool"}
	MachineSetKind          = GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineSet"}
	MachineKind             = GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "Machine"}
	KubeadmControlPlaneKind = GroupKind{Group: wellknown.ControlPlaneGroup, Kind: "KubeadmControlPlane"}
	ClusterctlProviderKind  = GroupKind{Group: wellknown.ClusterctlGroup, Kind: "Provider"}
	CRDKind                 = GroupKind{Group: wellknown.APIExtensionsGroup, Kind: "CustomResourceDefinition"}
	DeploymentKind          = GroupKind{Group: "apps", Kind: "Deployment"}
	NodePoolKind            = GroupKind{Group: wellknown.HyperShiftGroup, Kind: "NodePool"}
)
