// Package synced tells whether Flux or Argo CD has applied a commit to some objects, or that their
// status cannot prove it.
//
// An applier is a Kustomization, HelmRelease, HelmChart or Application. A commit may have to pass through
// several before it reaches a pool:
//
//	GitRepository -> Kustomization -> HelmRelease -> MachineDeployment
//	                 HelmChart -----> HelmRelease
//
// All three appliers deliver that pool. Here only the Kustomization shows the commit in its status, so the
// others must have caught up with their own specs and sources.
//
// flux.go and argocd.go read each status into an applier, applier.go finds the appliers that deliver an object,
// and check.go gives each a State. The worst of those is the answer.
package synced
