package model

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"

// These kinds are compared with their group, because Rancher has a Cluster too, and Karpenter a NodePool.
var (
	ClusterKind           = GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "Cluster"}
	MachineDeploymentKind = GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineDeployment"}
	NodePoolKind          = GroupKind{Group: wellknown.HyperShiftGroup, Kind: "NodePool"}
)
