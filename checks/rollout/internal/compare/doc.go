// Package compare finds the old and the new state of each pool of Cluster API, its verdict and the causes.
//
// Rules read the result through three types, and need nothing else of this package:
//
//   - Change (view.go) has the input and lists the pools. Its State finds the objects before or after it.
//   - Pool (view_pool.go) has the verdict about one pool, and the objects that define it.
//   - MachineSpec (view_machine.go) is what a new machine is made from, before or after the change.
//
// The other files make the comparison. newAssessment in assessment.go lists its steps.
//
// # The two states
//
// The input is the new state, and the base is the old one. The input may be a single file, so the new
// state consists of the input and of the objects of the base that it does not replace.
//
// # Pools and verdicts
//
// A pool is a control plane, MachineDeployment or MachinePool. It rolls if its machines are replaced.
// Its verdict, a Rollout, says whether it does, and the verdict's causes are the edits that are
// responsible. If the answer is unknown, a note (model.NotEvaluated) says what is missing.
//
//   - A standalone pool is written as an object. Its old and new objects are compared (standalone.go).
//   - A generated pool is an entry of a Cluster's spec.topology. Its objects are generated for each
//     state from a blueprint, which is a ClusterClass with its templates, and are then compared
//     (topology_outcome.go). If the base has the real object too, that object is called observed.
//
// Cluster API's own code compares MachineDeployments and KubeadmControlPlanes. All other kinds are
// compared by their description in package provider. Each comparison returns an outcome (outcome.go).
//
// # Large fleets
//
// Pools or Clusters that differ only in their names are duplicates. One of them, the representative, is
// evaluated, and the others copy its verdicts (duplicate_pools.go and duplicate_clusters.go).
// builtin_usage.go finds the classes for which that would be wrong. Tests turn the sharing off through
// shortcut.Allowed, and compare the results.
package compare
