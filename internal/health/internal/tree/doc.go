// Package tree reads a pool and the objects that belong to it, once. The other packages of
// health only read the result.
//
//	Parent, Cluster          ClusterInfrastructure, ControlPlane, Class, MachineHealthChecks
//	  Pool, ClusterAPIPool   Infrastructure and BootstrapConfig of a MachinePool
//	    Sets
//	      Machines           BootstrapConfig, Infrastructure and its Children, Node
//
// # Stale waits
//
// A condition that waits for bootstrap data, the cluster's infrastructure or an initialized control
// plane is stale once that step is done. On a control plane, a Machine, a MachinePool and their
// bootstrap and infrastructure objects, such a condition is dropped unless it reports a failure.
// A dataSecretName without a configRef does not prove that the data exists.
//
// # The Node of a Machine
//
// Clusters can have the same Node names and addresses. A Node is ignored if its provider ID or its
// cluster.x-k8s.io annotations contradict the Machine that names it, or if it fits two Machines. A
// Machine that names no Node yet gets the one that has its address and is not older than the Machine.
// A missing or different provider ID is then the cause.
package tree
