// Package drain has the rules about the drains that a change causes. They read final verdicts,
// so that NodePools, deletions and scale-downs count as rollouts do.
//
// # Missing input
//
//   - An empty, unreadable or cut-off file, an unknown context, or Nodes of another cluster: exit code
//     2.
//   - A --workload whose name is no cluster of the input, while one drains without a forecast: exit
//     code 2.
//   - A cluster that does not answer, refuses, breaks off a list three times, or that no --workload
//     names: not evaluated; the other clusters go on.
//   - No Nodes, Namespaces or Pods; no DaemonSets or volumes although a pod of the pool names one: not
//     evaluated.
//   - A pool with machines, but no matching Node: not evaluated.
//   - No PodDisruptionBudgets: evaluated, and the report says that none were seen.
//   - A partial dump: no pod of kube-system, no other pod, or a ready pod without its Node: not
//     evaluated, but the obstacles that it shows are reported.
//   - MachineDrainRules of a live base cannot be listed: not evaluated, and obstacles are only
//     warnings.
//
// # Who drains
//
//   - MachineDeployment, control plane: drained by Cluster API, unless the Machines have the annotation
//     machine.cluster.x-k8s.io/exclude-node-draining. Time limit: nodeDrainTimeoutSeconds, as it is
//     after the change.
//   - NodePool, Replace: drained by Cluster API. Time limit: nodeDrainTimeout.
//   - NodePool, InPlace: drained by HyperShift, without drain rules or the drain label. Local volumes
//     survive. Time limit: none.
//   - AzureMachinePool: drained by Cluster API. Time limit: none, as a MachinePool's timeout does not
//     reach its Machines.
//   - AWSMachinePool: drained by nobody.
//   - EKS, AKS: drained by the cloud, without drain rules or the drain label. Obstacles to a deletion
//     or scale-down are only warnings. The wait ends when the update fails.
//   - ROSAMachinePool: drained by the service. Time limit: nodeDrainGracePeriod.
package drain
