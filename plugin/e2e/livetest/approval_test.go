package livetest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// storyPool is a chart's template, for a Kubernetes version and a number of replicas.
const storyPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-md-0, namespace: story}
spec:
  clusterName: shop
  selector: {}
  template:
    spec:
      clusterName: shop
      version: %s
      bootstrap: {dataSecretName: shop}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop}
  replicas: %s
`

const storyRelease = `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: story}
spec: {url: %q}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: story}
spec:
  chart:
    spec:
      chart: cluster
      version: 1.%d.0
      sourceRef: {kind: HelmRepository, name: charts}
  values: {replicas: %d}
`

// serveCharts publishes the chart versions 1.N.0, which run Kubernetes v1.32.N.
func serveCharts(t *testing.T) string {
	t.Helper()
	files, index := fstest.MapFS{}, "apiVersion: v1\nentries:\n  cluster:\n"
	for n := range 3 {
		var archive bytes.Buffer
		zipped := gzip.NewWriter(&archive)
		packed := tar.NewWriter(zipped)
		require.NoError(t, packed.AddFS(fstest.MapFS{
			"cluster/Chart.yaml":          {Data: fmt.Appendf(nil, "apiVersion: v2\nname: cluster\nversion: 1.%d.0\n", n)},
			"cluster/templates/pool.yaml": {Data: fmt.Appendf(nil, storyPool, fmt.Sprintf("v1.32.%d", n), "{{ .Values.replicas }}")},
		}))
		require.NoError(t, packed.Close())
		require.NoError(t, zipped.Close())
		name := fmt.Sprintf("cluster-1.%d.0.tgz", n)
		files[name] = &fstest.MapFile{Data: archive.Bytes()}
		index += fmt.Sprintf("  - {apiVersion: v2, name: cluster, version: 1.%d.0, digest: '%x', urls: [%s]}\n", n, sha256.Sum256(archive.Bytes()), name)
	}
	files["index.yaml"] = &fstest.MapFile{Data: []byte(index)}
	server := httptest.NewServer(http.FileServerFS(files))
	t.Cleanup(server.Close)
	return server.URL
}

// A bot bumps a published chart. CI compares with git, a deployment with the API server.
func TestApprovalOfAChartBump(t *testing.T) {
	p, url := start(t), serveCharts(t)
	require.NoError(t, p.apply(fmt.Sprintf(storyPool, "v1.32.0", "3")))
	t.Cleanup(func() { // other tests count the pools of all namespaces
		pool := &unstructured.Unstructured{}
		pool.SetGroupVersionKind(kind("cluster.x-k8s.io", "v1beta2", "MachineDeployment"))
		require.NoError(t, p.client.DeleteAllOf(context.Background(), pool, client.InNamespace("story")))
	})
	t.Chdir(t.TempDir())
	t.Setenv("HOME", t.TempDir())
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
	release := func(chart, replicas int) {
		require.NoError(t, os.WriteFile("shop.yaml", fmt.Appendf(nil, storyRelease, url, chart, replicas), 0o600))
	}
	release(0, 3)
	for _, args := range []string{"init -q -b main", "add .", "-c user.name=tester -c user.email=tester@example.com commit -qm base"} {
		out, err := exec.CommandContext(t.Context(), "git", strings.Fields(args)...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	expect := func(code int, args ...string) string {
		t.Helper()
		r := run(t, append(args, "-f", ".")...)
		require.Equal(t, code, r.code, "%v\n%s%s", args, r.out, r.errOut)
		return r.out
	}
	check := func(code int, flags ...string) string {
		t.Helper()
		return expect(code, append([]string{"check", "--require-approval", "-o", "json"}, flags...)...)
	}
	// inCIAndLive returns the pool's verdict, which must be the same for both bases.
	inCIAndLive := func(code int, rules ...string) poolVerdict {
		t.Helper()
		ci := decodeReport(t, check(code, "--fetch", "--base-ref", "main"))
		live := decodeReport(t, check(code, "--fetch", "--fetch-allow", strings.TrimPrefix(url, "http://"), "--kubeconfig", p.admin))
		assert.Subset(t, ci.rules(), rules)
		assert.Subset(t, live.rules(), rules)
		assert.Equal(t, ci.Rollouts, live.Rollouts)
		require.Len(t, live.Rollouts, 1)
		return live.Rollouts[0]
	}

	release(1, 3)
	assert.Equal(t, []fieldEdit{{Path: "spec.template.spec.version", From: "v1.32.0", To: "v1.32.1"}}, inCIAndLive(1, "rollout/not-allowed").Because)
	assert.Contains(t, expect(0, "approve", "--fetch", "--base-ref", "main", "--reason", "patch release"), "replace MachineDeployment/story/shop-md-0")
	assert.Contains(t, inCIAndLive(0).Allowed, "patch release")
	release(1, 7)
	assert.Equal(t, 7, inCIAndLive(0).Machines)
	release(2, 7)
	assert.Empty(t, inCIAndLive(1, "rollout/not-allowed").Allowed, "the approval is for another chart version")

	// Where CI cannot download the chart, the approval is for the unit and covers its pools.
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
	assert.Contains(t, decodeReport(t, check(1, "--base-ref", "main")).rules(), "rollout/not-known")
	assert.Contains(t, expect(0, "approve", "--base-ref", "main", "--reason", "read the changelog"), "apply HelmRelease/story/shop")
	assert.Contains(t, expect(0, "check", "--require-approval", "--base-ref", "main"), "read the changelog")
	assert.Contains(t, inCIAndLive(0).Allowed, "read the changelog")
	release(2, 8)
	inCIAndLive(1, "rollout/not-allowed")
}
