package gitops

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// guideKustomization is the Kustomization clusters of TestFluxGuide, with further fields.
func guideKustomization(fields ...string) string {
	return kustomization("clusters", append(fields, "prune: true", "retryInterval: 2s", "targetNamespace: clusters")...)
}

// removeGatedKustomization pushes a commit without the Kustomization clusters, and waits until Flux has
// finalized it. The finalizer is what deletes the objects of a Kustomization.
func (f *flux) removeGatedKustomization(t *testing.T) {
	f.git(t, "rm", "-q", "root/clusters.yaml")
	f.notify(t, f.commit(t))
	eventually(t, "the deletion of the Kustomization", func() bool {
		return f.shell(t, "kubectl get -n flux-system kustomization/clusters --ignore-not-found -o name") == ""
	})
}

// testRemoval continues with a preflight that was installed by the printed steps, and its pool web.
func (f *flux) testRemoval(t *testing.T, printedManifest string) {
	g := gated{f.repo, f}
	restore := func(t *testing.T, manifest string) {
		f.write(t, "root/clusters.yaml", manifest)
		commit := f.commit(t)
		f.notify(t, commit)
		// A Job fails while its Kustomization does not exist, so only the success counts.
		eventually(t, "Flux to apply the commit", func() bool { return f.ready(t, "clusters", commit).Status == "True" })
	}

	step(t, "removing the Kustomization leaves the machines running", func(t *testing.T) {
		require.Empty(t, f.runDoctor(t, "--kustomization clusters").mentioning("removal").withStatus("warning"))
		original := g.poolIdentity(t, "web")
		f.removeGatedKustomization(t)
		require.Equal(t, original, g.poolIdentity(t, "web"))
		restore(t, printedManifest)
		require.Equal(t, original, g.poolIdentity(t, "web"))
	})
	step(t, "the guide's procedure deletes the cluster after an approval", func(t *testing.T) {
		f.shell(t, shellBlocksOf(t, "flux.md", "Delete a cluster")[0])
		message := g.requireDeletionBlocked(t, "clusters/web (1)")
		require.NotEmpty(t, f.livePool(t, "web"))
		g.approveAsTold(t, message, fromGit)
		g.requireApplied(t)
		eventually(t, "the deletion", func() bool { return f.livePool(t, "web") == "" })
	})

	f.git(t, "rm", "-q", "clusters/kustomization.yaml")
	f.write(t, "clusters/web.yaml", pool("web", approvedVersion, "1"))
	unprotected := guideKustomization("dependsOn: [{name: clusters-preflight}]")
	step(t, "the annotation for older controllers keeps the Kustomization", func(t *testing.T) {
		restore(t, strings.Replace(unprotected, "metadata:\n", "metadata:\n  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}\n", 1))
		require.Empty(t, f.runDoctor(t, "--kustomization clusters").mentioning("removal").withStatus("warning"))
		f.git(t, "rm", "-q", "root/clusters.yaml")
		g.requireApplied(t)
		require.NotEmpty(t, f.livePool(t, "web"))
	})
	step(t, "without either, the doctor warns, and the removal deletes the pool", func(t *testing.T) {
		restore(t, unprotected)
		results := f.runDoctor(t, "--kustomization clusters")
		results.requireNoProblem(t)
		results.require(t, "warning", "removal", "flux-system/clusters", "deletionPolicy", "v1.5.0")
		f.removeGatedKustomization(t)
		eventually(t, "the deletion", func() bool { return f.livePool(t, "web") == "" })
	})
}
