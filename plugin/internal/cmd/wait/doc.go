// Package wait is the `wait` command.
//
// It makes readings of the cluster until one decides. A reading (reader.go) takes each pool's health
// from package explain, and corrects it for edits that are still on their way (status.go):
//
//  1. Package synced says whether the commit of --revision is applied (revision.go), or package
//     arrival whether the change of --filename is in the cluster (change.go).
//  2. Package propagation says whether the controllers have passed it on to the pool.
//
// progress.go judges the readings. A success needs two in a row, and a failure must last.
//
// # The history
//
// Package arrival may ask for the commits of the change, the last nearCommits that touched the same
// files, and as many before and after it (history.go). A commit counts if it touches the paths of
// --filename or a file that they now use, except for Markdown. Commits are rendered on demand, until
// the timeout (search.go). The first costs about as much as check --changed-only; the others reuse
// the units that are the same.
//
// # Reading for a long time
//
// The readings come from explainrun.Observer, as those of explain --watch do. It lists each kind once
// and then watches it, the Machines of a named pool by the label cluster.x-k8s.io/cluster-name.
//
// After a 429 it backs off and resumes the watch, warns after 30 seconds, and lists again after 2 to
// 3 minutes. Readings are stale until then, so the command lists again before it succeeds, or fails
// ahead of its timeout. It asks /livez at every interval, and reports an error after 5 seconds
// without an answer, or 5 for each minute of --request-timeout.
//
// A cluster's pools are evaluated again when one of its objects changes, or one that a cause refers
// to, and within one interval of a limit or a date, such as a Secret's expiry. Durations in messages
// refresh every 30 seconds, as does a cause whose objects could not be read. All pools are evaluated
// when a suppression expires or the baseline file changes.
//
// Other faults of a watch are handled as follows:
//
//   - If a watch is forbidden, or fails three times in a row, both commands warn once, and read that
//     kind again at every --interval.
//   - If a read fails, both commands reload the kubeconfig, and try again.
//   - If a kind is installed or removed, both commands notice that within three intervals, or after a
//     minute.
//
// # Selected pools
//
// A change may repair a pool, and so selects it, if it:
//
//   - edits the spec of a pool, or of an object that it uses (for example, "maxSurge: 0" for a rollout
//     without room).
//   - adds or edits what new machines need (for example, a forgotten template or Secret, a
//     BareMetalHost, an IP pool).
//   - follows commits that are not applied (for example, your fix unblocks an earlier merge, so wait
//     also follows the pools of that merge).
//
// Descriptions, labels of nodes, and your own labels and annotations select no pool. An edit of a
// ClusterClass or topology that rolls some pools does not select the others.
//
// Once a pool is done, wait ignores its scaling and repairs. It still fails if that pool does, except
// for a pool with an autoscaler. cluster/NAME does not succeed while the Cluster has no pool, or the
// CRD of its control plane is missing. Read errors after the start are retried.
//
// A pool that was failing before the change gets up to 10 minutes to recover, instead of 30 seconds.
//
// # Special cases of arrival
//
//   - If only a Secret, a hidden value or a controller rolls the pool, wait cannot compare that, and
//     waits until the pool reacts or 5 minutes pass.
//   - If check expects the cluster to refuse an edit, wait warns, unless the edited object was never
//     created or has the edit already. It does not wait for the edit of an existing template that rolls
//     no pool.
//   - If a MachineConfig changes, and the input has no NodePool that uses it, wait waits for the
//     cluster's NodePools that do, and warns if there are none.
//
// Restoring earlier values is a rollback, and exits with 1. Where a tool delivers the pool, kubectl
// apply is a manual edit.
//
// An autoscaler, or a person who sets a value that no commit had, causes only a warning. So does a
// revert that the clone has, or that a Flux Kustomization shows as a revision other than HEAD and its
// ancestors. If the rollback comes before wait has seen your values, it times out.
//
// These exit with 2:
//
//   - A part of the change cannot be evaluated, such as a remote chart. wait first waits for the other
//     pools. Supply it as for check, or name it with --unrelated.
//   - A file of the input cannot be read. Repair it.
//   - The input has no manifests in either revision. Give -f the folder of the clusters.
//   - Several management clusters have a pool of one name, and change it differently. Give -f the
//     folder of this one.
//   - A changed pool or ConfigMap is not in the cluster. Check --context, and give -f the folder of
//     this cluster.
//   - A deleted pool and its Cluster are gone already, and nothing shows that they were here. To wait
//     for a deletion, start wait before the sync.
//
// An absent pool that one of the last 15 commits added is waited for. If its Cluster is absent too,
// wait warns that this may be the wrong cluster.
//
// # Fixed times
//
// Where controllers give no sign, wait holds for a fixed time:
//
//   - An edit of a ClusterClass or its templates gets 10 minutes to reach the pools. After that, a
//     difference is only a warning.
//   - An edit of a class with external patches, or before Cluster API v1.11 gets a minute.
//   - An edit of a HostedCluster, or a NodePool's ConfigMap gets 30 seconds, and the time of any
//     control plane upgrade.
//   - An edit of an AWSMachinePool, or another instance group without observedGeneration gets 2 minutes
//     for the first new instance, and 10 for each further one. If the provider is slower, wait returns
//     early.
//
// If instances were replaced before wait started, it warns that their ages are not known, and waits for
// all to be replaced.
//
// # Waiting for a commit
//
// The status of Flux or Argo CD proves less than the fields do.
//
//   - If a later commit was applied instead, wait accepts it if it saw both in order, or the current
//     folder's clone has both. Otherwise it exits with 2 or times out.
//   - If the pools come from another branch, or from an artifact that names no commit, wait exits with
//     2 after 30 seconds.
//   - If the pools depend on substituteFrom, an ApplicationSet or a valuesFrom with more than
//     ConfigMaps, or the commit may add the first pool to a Kustomization or Application, wait waits 30
//     seconds, and warns that the commit may not have arrived. Exit code 0 can then be early.
package wait
