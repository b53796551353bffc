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
//	evaluate.go, assessment.go, object*.go        the entry point, and the objects of both states
//	pool.go, outcome.go, verdict*.go              a pool and its verdict
//	standalone*.go, replaced_templates.go         pools that are written as objects
//	topolog*.go, blueprint.go, generat*.go        pools that a ClusterClass generates
//	provider*.go                                  kinds whose controller is not compiled in
//	affected_pools.go, other_pools.go             pools that are only in the base
//	admission*.go, admitted.go                    what the API server refuses
//	*_class.go, unknown_*.go, unsupported.go      input that cannot be fully evaluated
//	dropped_fields.go                             fields that only older releases compare
//	pruned.go, gone.go, dangling.go               deleted objects, and references to them
//	paused.go, under_way.go, preflight.go         rollouts that wait, or have already begun
//	versions.go, skew.go, planned_upgrade.go      Kubernetes versions
//	*_size.go, replicas.go                        the number of machines
//	new_machines.go, settings.go                  what a new machine is made from
//	*edits.go, cause*.go, summary.go              the edits behind a rollout, and their stored keys
//	duplicate_*.go, *_fingerprint.go, *_usage.go  which pools can share a verdict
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
