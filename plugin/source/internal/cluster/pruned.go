package cluster

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"

// prunedResources are read one by one if Flux or Argo CD would prune them.
var prunedResources = []Resource{
	{Group: wellknown.ClusterAPIGroup, Name: "clusters", Kind: "Cluster", Get: true, Evidence: "inventory"},
	{Group: wellknown.ClusterAPIGroup, Name: "machinedeployments", Kind: "MachineDeployment", Get: true, Evidence: "inventory"},
	{Group: wellknown.ClusterAPIGroup, Name: "machinepools", Kind: "MachinePool", Get: true, Evidence: "inventory"},
	{Group: wellknown.ClusterAPIGroup, Name: "machinesets", Kind: "MachineSet", Get: true, Evidence: "inventory"},
	{Group: wellknown.ClusterAPIGroup, Name: "machines", Kind: "Machine", Get: true, Evidence: "inventory"},
	{Group: wellknown.HyperShiftGroup, Name: "nodepools", Kind: "NodePool", Get: true, Evidence: "inventory"},
	{Group: wellknown.HyperShiftGroup, Name: "hostedclusters", Kind: "HostedCluster", Get: true, Evidence: "inventory"},
}
