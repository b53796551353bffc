// Package hooks asks Flux or Argo CD what it is about to apply. It runs in the preflight Job.
// Anything that it cannot determine is an error, so that the Job blocks the sync.
//
// The target is the Kustomization or Application that is checked. Under Flux, a second Kustomization
// applies the Job, and is also called the runner.
//
// # The Job under Flux
//
// Flux retries a failed Job every minute, so a blocked revision passes once its approval's window opens.
// The target and the runner share a source, so dependsOn holds a revision back until the Job has passed
// it. Flux must recreate the Job on each reconciliation: keep its selector and force annotation, and do
// not set ttlSecondsAfterFinished.
//
// The Job downloads and verifies the artifact (four tries, 128 MiB), waits for the parent
// Kustomizations and those that deliver its variables, and renders your Kustomization as it is in the
// cluster. It compares the result with the live objects and inventories, within four minutes. Without
// the Cluster API CRDs everything is new, so the first sync passes.
//
// The Job assumes that a HelmRelease upgrade reverts manual edits of its pools, and that an edit of a
// chart in git applies at once. Under "reconcileStrategy: ChartVersion" Flux may instead apply the old
// chart with the new values, which only a comparison of two revisions evaluates.
package hooks
