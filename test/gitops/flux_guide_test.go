package gitops

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFluxGuide(t *testing.T) {
	t.Parallel()
	f := startFlux(t, "1s")
	g := gated{f.repo, f}

	// The repository before the preflight is installed.
	f.write(t, "clusters/web.yaml", pool("web", approvedVersion, "1"))
	f.write(t, "root/clusters.yaml", guideKustomization())
	f.write(t, "root/root.yaml", kustomization("root", "prune: true"))
	f.shell(t, "kubectl apply --server-side -f root/root.yaml")
	g.requireApplied(t)

	user := &newUser{repo: f.repo}
	var printedManifest string
	user.edit = func(t *testing.T, yaml string) {
		fields := strings.TrimPrefix(strings.ReplaceAll(yaml, "\n     ", "\n"), "     spec:\n  ")
		printedManifest = guideKustomization(fields)
		f.write(t, "root/clusters.yaml", printedManifest)
	}
	user.push = func(t *testing.T) {
		commit := f.commit(t)
		f.notify(t, commit)
		eventually(t, "Flux to apply the commit", func() bool {
			return f.ready(t, "root", commit).Status == "True" && f.ready(t, "clusters-preflight", commit).Status == "True" && f.ready(t, "clusters", commit).Status == "True"
		})
	}
	user.prepare(t, "flux.md")
	user.follow(t, user.run(t, "kubectl rollout-pin preflight init flux --kustomization flux-system/clusters --image rollout-pin --write"))

	f.write(t, "clusters/web.yaml", pool("web", unapprovedVersion, "1"))
	g.requireBlocked(t, "web", unapprovedVersion)
	require.Equal(t, approvedVersion+" 1", f.livePool(t, "web"))
	user.requireAtMost(t, 10)

	f.write(t, "clusters/web.yaml", pool("web", approvedVersion, "1"))
	g.requireApplied(t)
	f.testRemoval(t, printedManifest)
}
