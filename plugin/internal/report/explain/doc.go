// Package explain holds the report of `explain`, and writes it as a table of pools or as the page of
// one pool.
//
// A pool is a HyperShift NodePool, or a MachineDeployment, MachinePool or control plane of Cluster API.
// Each becomes a [Line], which has what the kinds share. Several lines are printed as a table. A single one
// is printed as a poolPage, whose sections always have the same order, and are shortened if the page is long.
//
// A pool has a health, such as Stuck, and a state. The state of a NodePool, such as NewRollout, is the branch
// that the HyperShift operator takes when it reconciles the pool. It decides for which ignition payload, the
// boot configuration of the nodes, the operator keeps a token Secret and a user-data Secret. If the input
// lacks a value that the operator compares, several states are candidates.
//
// A large fleet can be split over several processes with --shard. Each shard stores its lines in its JSON
// report, and package merge puts them together.
package explain
