// Package wait is the `wait` command.
//
// It polls the cluster until the result is certain. A poll (poller.go) takes each pool's health from
// package explainrun, and corrects it for edits that have not reached the pool yet (status.go):
//
//  1. Package synced reports whether the commit of --revision is applied (revision.go), or package
//     arrival whether the change of --filename is in the cluster (change.go).
//  2. Package propagation reports whether the controllers have passed the change on to the pool.
//
// progress.go decides when to stop.
//
// # Git history
//
// To tell whether the cluster is behind or ahead of the change, package arrival may ask for other
// commits (history.go): those of the change, and maxNearbyCommits each before it, after it, and of the
// same files. A commit counts if it touches the paths of --filename or a file that they use, except
// Markdown. Commits are rendered on demand, until the timeout (search.go). The first costs about as
// much as check --changed-only, and the others reuse what is unchanged.
//
// # Watches
//
// Like explain --watch, wait gets its data from explainrun.Observer, which lists each kind once and then
// watches it. It selects the Machines of a named pool by the label cluster.x-k8s.io/cluster-name.
//
// After a 429, the observer backs off and resumes the watch. It warns after 30 seconds, and lists again
// after 2 to 3 minutes. Polls are stale until then, so wait lists again before it succeeds or fails
// early. The observer also requests /livez at every interval, and reports an error after 5 seconds
// without an answer, or 5 seconds for each minute of --request-timeout.
//
// A cluster's pools are evaluated again when one of its objects, or an object that a cause refers to,
// changes. They are also evaluated within one interval of a deadline, such as a Secret's expiry.
// Durations in messages, and causes whose objects could not be read, refresh every 30 seconds. All
// pools are evaluated when a suppression expires or the baseline file changes.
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
// A change selects a pool that it may repair. That is the case if the change:
//
//   - edits the spec of the pool, or of an object that the pool uses, such as "maxSurge: 0".
//   - adds or edits what new machines need, such as a template, Secret, BareMetalHost or IP pool.
//   - follows commits that are not applied yet. If a fix unblocks an earlier merge, wait also
//     follows the pools of that merge.
//
// Descriptions, labels of nodes, and your own labels and annotations select no pool. An edit of a
// ClusterClass or topology that rolls some pools does not select the others.
//
// Once a pool is done, wait ignores its scaling and repairs. It still fails if the pool fails, unless
// the pool has an autoscaler. cluster/NAME does not succeed while the Cluster has no pool, or the
// CRD of its control plane is missing. Read errors after the start are retried.
//
// # Special cases of --filename
//
//   - If only a Secret, an unreadable value or a controller upgrade rolls the pool, there are no fields
//     to compare. wait then waits until the pool reacts, or for 5 minutes.
//   - If check expects the cluster to refuse an edit, wait warns, unless the edited object was never
//     created or has the edit already. An edit of an existing template that rolls no pool is not awaited.
//   - If a MachineConfig changes, and the input has no NodePool that uses it, wait waits for the
//     cluster's NodePools that do, and warns if there are none.
//
// If a changed field returns to an earlier value, that is a rollback, and wait exits with 1. If Flux or
// Argo CD delivers the pool, kubectl apply counts as a manual edit.
//
// A value that no commit had, as from an autoscaler or a person, causes only a warning. So does a
// revert commit that the clone has, or that a Flux Kustomization shows as a revision other than HEAD and
// its ancestors. If a rollback happens before wait has seen the new values, wait times out.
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
// Where controllers report no progress, wait pauses for a fixed time:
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
// The status of Flux or Argo CD (--revision) proves less than comparing fields (--filename) does.
//
//   - If a later commit was applied instead, wait accepts it if it saw both in order, or the current
//     folder's clone has both. Otherwise it exits with 2 or times out.
//   - If the pools come from another branch, or from an artifact that names no commit, wait exits with
//     2 after 30 seconds.
//   - If the pools depend on substituteFrom, an ApplicationSet or a valuesFrom with more than
//     ConfigMaps, or the commit may add the first pool to a Kustomization or Application, wait waits 30
//     seconds, and warns that the commit may not have arrived. Exit code 0 can then be early.
package wait
