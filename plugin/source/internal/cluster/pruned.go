package cluster

// prunedResources are read one by one if Flux or Argo CD would prune them.
var prunedResources = []Resource{
	{Group: clusterGroup, Name: "clusters", Kind: "Cluster", Get: true, Evidence: "inventory"},
	{Group: clusterGroup, Name: "machinedeployments", Kind: "MachineDeployment", Get: true, Evidence: "inventory"},
	{Group: clusterGroup, Name: "machinepools", Kind: "MachinePool", Get: true, Evidence: "inventory"},
	{Group: clusterGroup, Name: "machinesets", Kind: "MachineSet", Get: true, Evidence: "inventory"},
	{Group: clusterGroup, Name: "machines", Kind: "Machine", Get: true, Evidence: "inventory"},
	{Group: hyperShiftGroup, Name: "nodepools", Kind: "NodePool", Get: true, Evidence: "inventory"},
	{Group: hyperShiftGroup, Name: "hostedclusters", Kind: "HostedCluster", Get: true, Evidence: "inventory"},
}
