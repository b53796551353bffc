package gitops

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// writeChart writes a chart of the pool gpu.
func (r *repo) writeChart(t *testing.T, version, kubernetes string) {
	r.write(t, "pool/Chart.yaml", "apiVersion: v2\nname: pool\nversion: "+version)
	r.write(t, "pool/values.yaml", "replicas: 1\nversion: "+kubernetes)
	r.write(t, "pool/templates/pool.yaml", pool("gpu", "{{ .Values.version }}", "{{ .Values.replicas }}"))
}

// testHelmReleases writes the state that helm-controller would leave; only
// kustomize-controller runs.
func (f *flux) testHelmReleases(t *testing.T) {
	g, charts := gated{f.repo, f}, newRepo(t, f.plane)
	archives, index := map[string]string{}, "apiVersion: v1\nentries:\n  pool:\n"
	for version, kubernetes := range map[string]string{"1.0.0": "v1.32.1", "1.1.0": "v1.32.4"} {
		charts.writeChart(t, version, kubernetes)
		archives[version] = charts.git(t, "archive", "--format=tar.gz", charts.commit(t))
		require.NoError(t, os.WriteFile(filepath.Join(f.storage, version+".tgz"), []byte(archives[version]), 0o644))
		index += fmt.Sprintf("  - {apiVersion: v2, name: pool, version: %s, urls: [%[1]s.tgz]}\n", version)
	}
	require.NoError(t, os.WriteFile(filepath.Join(f.storage, "index.yaml"), []byte(index), 0o644))
	f.apply(t, `
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: flux-system}
spec: {interval: 1h, url: "`+f.address+`"}`)
	release := func(version, values string) {
		f.write(t, "clusters/gpu.yaml", fmt.Sprintf(`
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: gpu}
spec:
  interval: 1h
  uninstall: {keepHistory: true}
  chart: {spec: {chart: pool, version: %s, ignoreMissingValuesFiles: false, sourceRef: {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, name: charts, namespace: flux-system}}}
  values: {%s}`, version, values))
	}
	release("1.0.0", "")
	g.requireApplied(t)

	f.apply(t, `
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmChart
metadata: {name: clusters-gpu, namespace: flux-system}
spec: {interval: 1h, chart: pool, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}`)
	f.publish(t, "helmcharts/clusters-gpu", "1.0.0", archives["1.0.0"])
	f.run(t, pool("gpu", "v1.32.1", "1"), f.kubectl, "apply", "-n", namespace, "--server-side", "--field-manager=helm-controller", "-f", "-")
	f.shell(t, `kubectl label -n clusters machinedeployment/gpu helm.toolkit.fluxcd.io/name=gpu helm.toolkit.fluxcd.io/namespace=clusters
		kubectl patch -n clusters helmrelease/gpu --subresource=status --type=merge -p '{"status": {"helmChart": "flux-system/clusters-gpu"}}'`)
	// From here on, only the HelmChart has the installed version.
	require.NoError(t, os.Remove(filepath.Join(f.storage, "1.0.0.tgz")))

	// A release that is not upgraded is left out, although the CRD adds a default to its spec.
	f.shell(t, `kubectl patch -n clusters helmrelease/gpu --subresource=status --type=merge -p '{"status": {"history": [{"chartName": "pool",
		"chartVersion": "1.0.0", "configDigest": "a", "digest": "b", "firstDeployed": "2026-01-01T00:00:00Z", "lastDeployed": "2026-01-01T00:00:00Z",
		"name": "gpu", "namespace": "clusters", "status": "deployed", "version": 1}]}}'`)
	g.requireApplied(t)
	require.Regexp(t, `HelmReleases.*\b1\b`, f.kubelet.lastMessage())

	release("1.0.0", "replicas: 2")
	g.requireApplied(t)
	release("1.0.0", "version: v1.32.3")
	g.requireBlocked(t, "gpu", "v1.32.3")
	release("9.0.0", "")
	g.requireBlocked(t, "HelmRelease", "9.0.0")
	// Without --fetch, approve cannot render the chart and approves the HelmRelease as a whole.
	release("1.1.0", "")
	const pinnedVersion = "kubectl get -n clusters helmrelease/gpu -o jsonpath={.spec.chart.spec.version}"
	message := g.requireBlocked(t, "gpu", "v1.32.4")
	require.Equal(t, "1.0.0", f.shell(t, pinnedVersion), "an unapproved version does not reach the HelmRelease")
	g.approveAsTold(t, message, fromGit)
	g.requireApplied(t)
	require.Equal(t, "1.1.0", f.shell(t, pinnedVersion))
	f.git(t, "rm", "-q", "clusters/gpu.yaml")
	g.approveAsTold(t, g.requireDeletionBlocked(t, "clusters/gpu (1)"), fromGit)
	g.requireApplied(t)
}
