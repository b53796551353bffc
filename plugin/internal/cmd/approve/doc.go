// Package approve is the `approve` command. It runs `check` on a change, and writes an approval into a
// ConfigMap file for each pool that would roll. An approval has a digest of the state that it approves.
//
// The subject of an approval is a pool, or a unit that could not be rendered. A unit is what is rendered
// as a whole, such as a Kustomization, HelmRelease or Application. A target is a management cluster.
//
// Two checks read approvals. The one in CI reads them from the repository. A preflight Job, which runs
// before Flux or Argo CD syncs, sees those among the manifests of that sync. So it matters which folder
// gets the file (store.go, application_dirs.go), and whether a kustomization lists it (kustomization.go).
package approve
