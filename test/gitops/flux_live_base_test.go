package gitops

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// check must predict what kustomize-controller prunes, from the cluster and from a dump of it.
func TestDeletionsAgainstTheCluster(t *testing.T) {
	t.Parallel()
	f := startFlux(t, "1s")
	clusters := func(prune string) {
		f.write(t, "root/clusters.yaml", kustomization("clusters", "prune: "+prune, "targetNamespace: clusters"))
	}
	sync := func(t *testing.T) {
		commit := f.commit(t)
		f.notify(t, commit)
		for _, name := range []string{"root", "clusters"} {
			eventually(t, name, func() bool { return f.ready(t, name, commit).Status == "True" })
		}
	}
	// expect runs the gate against both bases. It passes if no deleted pool is given.
	expect := func(t *testing.T, deleted ...string) {
		dump := t.TempDir() + "/dump.yaml"
		f.shell(t, "kubectl get -A -o yaml machinedeployments,kubeadmconfigtemplates,dockermachinetemplates,kustomizations,helmreleases,namespaces >"+dump)
		for _, base := range []string{"live", dump} {
			report := f.check(t, min(len(deleted), 1), "-f . --no-rollout --base "+base)
			require.ElementsMatch(t, deleted, report.deletedPools(), base)
		}
	}
	restore := func(t *testing.T) { f.shell(t, "git reset -q --hard; git clean -qfd") }

	const release = `{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: shop}, ` +
		`spec: {interval: 1h, chart: {spec: {chart: chart, sourceRef: {kind: GitRepository, name: fleet, namespace: flux-system}}}}}`
	clusters("true")
	f.write(t, "root/root.yaml", kustomization("root", "prune: true"))
	f.write(t, "root/team.yaml", "---\n{apiVersion: v1, kind: Namespace, metadata: {name: team}}")
	f.write(t, "clusters/web.yaml", pool("web", "v1.32.1", "2"))
	f.write(t, "clusters/batch.yaml", pool("batch", "v1.32.1", "3"))
	f.write(t, "clusters/gpu.yaml", pool("gpu", "v1.32.1", "1"))
	f.write(t, "clusters/release.yaml", "---\n"+release)
	f.write(t, "chart/Chart.yaml", "{apiVersion: v2, name: chart, version: 1.0.0}")
	f.write(t, "chart/templates/pool.yaml", pool("charted", "v1.32.1", "4"))
	f.shell(t, "kubectl apply --server-side -f root/root.yaml")
	sync(t)
	// helm-controller does not run here.
	f.shell(t, `kubectl apply -n clusters -f chart/templates/pool.yaml
		kubectl label -n clusters machinedeployment/charted helm.toolkit.fluxcd.io/name=shop helm.toolkit.fluxcd.io/namespace=clusters`)
	f.run(t, pool("manual", "v1.32.1", "5"), f.kubectl, "apply", "-n", "team", "-f", "-")

	step(t, "what is applied passes", func(t *testing.T) { expect(t) })
	for title, c := range map[string]struct {
		edit    string
		deleted []string
	}{
		"a renamed pool":          {"sed -i 's/name: web$/name: www/' clusters/web.yaml", []string{"clusters/web (2)"}},
		"a removed HelmRelease":   {"rm clusters/release.yaml", []string{"clusters/charted (4)"}},
		"a removed Namespace":     {"rm root/team.yaml", []string{"team/manual (5)"}},
		"a removed Kustomization": {"rm -r root/clusters.yaml clusters chart", []string{"clusters/web (2)", "clusters/batch (3)", "clusters/gpu (1)", "clusters/charted (4)"}},
	} {
		step(t, title+" is blocked", func(t *testing.T) {
			f.shell(t, c.edit)
			expect(t, c.deleted...)
			restore(t)
		})
	}
	step(t, "a removed file is blocked, and Flux prunes its pool", func(t *testing.T) {
		f.shell(t, "rm clusters/batch.yaml")
		expect(t, "clusters/batch (3)")
		sync(t)
		eventually(t, "pruning", func() bool { return f.livePool(t, "batch") == "" })
		expect(t)
	})
	step(t, "a pool is kept with two commits, and Flux forgets it", func(t *testing.T) {
		clusters("false")
		f.shell(t, "rm clusters/gpu.yaml")
		expect(t, "clusters/gpu (1)")
		f.git(t, "checkout", "clusters")
		sync(t)
		f.shell(t, "rm clusters/gpu.yaml")
		expect(t)
		sync(t)
		clusters("true")
		expect(t)
		sync(t)
		require.Equal(t, "v1.32.1 1", f.livePool(t, "gpu"))
	})
}
