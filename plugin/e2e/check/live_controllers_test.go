package check

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestLiveControllerUpgradeReachesOtherNamespaces(t *testing.T) {
	const manager = `apiVersion: apps/v1
kind: Deployment
metadata: {name: capi-kubeadm-control-plane-controller-manager, namespace: capi-kubeadm-control-plane-system}
spec:
  template:
    spec:
      containers:
      - {name: manager, image: "registry.k8s.io/cluster-api/kubeadm-control-plane-controller:v1.10.8"}
`
	s := fakekube.New(t)
	s.Kinds = append(s.Kinds, fakekube.Kind{Group: "apps", Version: "v1", Resource: "deployments", Kind: "Deployment"})
	s.Add(t, manager+`---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: fleet}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: shop}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop, namespace: fleet}
spec:
  replicas: 3
  version: v1.32.1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop}
  kubeadmConfigSpec:
    initConfiguration:
      timeouts: {controlPlaneComponentHealthCheckSeconds: 1200}
`)
	kubeconfig := s.Kubeconfig(t, "", "east")
	for version, code := range map[string]int{"v1.10.8": 0, "v1.11.3": 1, "v1.11.4": 0} {
		file := filepath.Join(t.TempDir(), "manager.yaml")
		require.NoError(t, os.WriteFile(file, []byte(strings.Replace(manager, "v1.10.8", version, 1)), 0o600))
		for _, args := range [][]string{
			{"check", "-f", file, "--base", "live", "--no-rollout"},
			{"explain", "-A", "--upgrade", "kubeadm=" + version},
		} {
			r := program.RunLive(t, kubeconfig, args...)
			assert.Equal(t, code, r.Code, "%v: %s%s", args, r.Stdout, r.Stderr)
			assert.Equal(t, code == 1, strings.Contains(r.Stdout, "which rolls 1 pool with 3 machines"), "%v: %s", args, r.Stdout)
		}
	}
}

func TestAnUnreviewedControllerBlocksOnlyIfItDiffersFromTheCluster(t *testing.T) {
	const manager = `apiVersion: apps/v1
kind: Deployment
metadata: {name: capa-controller-manager, namespace: capa-system}
spec: {template: {spec: {containers: [{name: manager, image: "example.com/cluster-api-aws-controller:v2.98.0"}]}}}
`
	s := fakekube.New(t)
	s.Kinds = append(s.Kinds, fakekube.Kind{Group: "apps", Version: "v1", Resource: "deployments", Kind: "Deployment"})
	s.Add(t, manager+"---\n"+hookPool)
	kubeconfig := s.Kubeconfig(t, "", "east")

	for tag, wantCode := range map[string]int{"v2.98.0": 0, "v2.98.1": 0, "${VERSION}": 0, "v2.99.0": 1, "latest": 1} {
		t.Run(tag, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "manager.yaml")
			require.NoError(t, os.WriteFile(file, []byte(strings.Replace(manager, "v2.98.0", tag, 1)+"---\n"+hookPool), 0o600))
			got := program.RunLive(t, kubeconfig, "check", "-f", file, "--base", "live", "--no-rollout")
			assert.Equal(t, wantCode, got.Code, got.Stdout+got.Stderr)
		})
	}
}

// releaseServer has clusterctl's inventory and no Deployment.
func releaseServer(t *testing.T, name, version, objects string) string {
	t.Helper()
	s := fakekube.New(t)
	s.Kinds = append(s.Kinds, fakekube.Kind{Group: "clusterctl.cluster.x-k8s.io", Version: "v1alpha3", Resource: "providers", Kind: "Provider"})
	s.Add(t, "apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3\nkind: Provider\nmetadata: {name: "+name+", namespace: capi-system}\nversion: "+version+"\n---\n"+objects)
	return s.Kubeconfig(t, "", "east")
}

func TestLiveUpgradeReadsTheInventoryAndKeepsItsPools(t *testing.T) {
	plane := func(name, config string) string {
		return "apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\nmetadata: {name: " + name + ", namespace: fleet}\n" +
			"spec: {replicas: 3, version: v1.32.1, kubeadmConfigSpec: {" + config + "}}\n"
	}
	planes := plane("slow", "initConfiguration: {timeouts: {controlPlaneComponentHealthCheckSeconds: 1200}}") + "---\n" + plane("plain", "")
	kubeconfig := releaseServer(t, "control-plane-kubeadm", "v1.10.8", planes)

	r := program.RunLive(t, kubeconfig, "explain", "-A", "--upgrade", "kubeadm=v1.11.3")
	assert.Contains(t, r.Stdout, "ON-UPGRADE")
	assert.Regexp(t, `(?m)^fleet +slow .* rolls `, r.Stdout)
	assert.NotRegexp(t, `(?m)^fleet +plain .*roll`, r.Stdout)

	r = program.RunLive(t, kubeconfig, "explain", "-A", "--upgrade", "kubeadm=v1.11.3", "--rolls", "yes", "-o", "name")
	assert.Equal(t, "kubeadmcontrolplane.controlplane.cluster.x-k8s.io/slow\n", r.Stdout, r.Stderr)
	assert.Equal(t, 1, r.Code)
}

func TestLivePinsFollowTheRunningRelease(t *testing.T) {
	const cluster = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: fleet}
spec:
  topology:
    classRef: {name: general}
    version: v1.32.1
    workers:
      machineDeployments:
      - {class: worker, name: gpu}
`
	file := filepath.Join(t.TempDir(), "cluster.yaml")
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(cluster, "name: gpu", "name: gpu, version: v1.32.1", 1)), 0o600))
	r := program.RunLive(t, releaseServer(t, "cluster-api", "v1.15.0-rc.0", cluster), "check", "-f", file, "--base", "live")
	assert.Contains(t, r.Stdout, "v1.15.0-rc.0 (according to Provider cluster-api) ignores the pinned versions of pools", r.Stderr)
}

func TestLiveUpgradeFollowsTheControlPlaneProvider(t *testing.T) {
	const plane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop, namespace: fleet}
spec:
  replicas: 3
  version: v1.35.4
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop}}}
`
	const provider = `apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3
kind: Provider
metadata: {name: control-plane-kubeadm, namespace: capi-kubeadm-control-plane-system}
version: v1.13.1
---
`
	file := filepath.Join(t.TempDir(), "plane.yaml")
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(plane, "v1.35.4", "v1.35.5", 1)), 0o600))

	r := program.RunLive(t, releaseServer(t, "cluster-api", "v1.13.2", provider+plane), "check", "-f", file, "--base", "live")
	assert.Contains(t, r.Stdout, "error  rollout/controller-too-old", r.Stderr)
	assert.Contains(t, r.Stdout, "v1.13.1 (according to Provider control-plane-kubeadm)")

	const olderPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: shop, namespace: fleet}
spec:
  replicas: 3
  version: v1.30.4
  kubeadmConfigSpec: {}
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: shop}}
`
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(olderPlane, "v1.30.4", "v1.31.1", 1)), 0o600))
	older := strings.Replace(provider, "v1.13.1", "v1.7.4", 1) + olderPlane
	r = program.RunLive(t, releaseServer(t, "cluster-api", "v1.7.4", older), "check", "-f", file, "--base", "live")
	assert.Contains(t, r.Stdout, "warning  rollout/unsupported-version", r.Stderr)
}
