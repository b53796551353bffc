// Package drains compares the forecast of `check --workload` with real rollouts.
//
// The API server decides each eviction, kube-controller-manager keeps the workloads and their
// budgets, kube-scheduler places the pods, and Cluster API's code drains the Nodes. The kubelet
// and the order of Machines are scripted. A hang is recognised by the state of the cluster and
// never by a timeout, but the scheduler breaks ties at random, so a seed can end either way.
package drains
