package livetest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const shardedFlux = `---
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: flux, name: kustomize-controller-blue}
spec:
  selector: {matchLabels: {app: kustomize-controller-blue}}
  template:
    metadata: {labels: {app: kustomize-controller-blue}}
    spec: {containers: [{name: manager, image: main, args: ["--watch-label-selector=example.com/shard=blue", --default-service-account=tenant]}]}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {namespace: tenant, name: fleet}
status: {artifact: {url: "http://source-controller-blue.flux.svc.cluster.local./gitrepository/tenant/fleet/a.tar.gz"}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {namespace: tenant, name: sharded, labels: {example.com/shard: blue}}
spec:
  path: ./clusters
  sourceRef: {kind: GitRepository, name: fleet}
  dependsOn: [{name: sharded-preflight}]
  postBuild: {substituteFrom: [{kind: Secret, name: variables}]}
status:
  inventory:
    entries:
    - id: tenant_nested_kustomize.toolkit.fluxcd.io_Kustomization
    - id: tenant_pool_helm.toolkit.fluxcd.io_HelmRelease
    - id: tenant_addon_helm.toolkit.fluxcd.io_HelmRelease
`

const nestedUnits = `
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {namespace: tenant, name: nested}
spec: {sourceRef: {kind: GitRepository, name: fleet}, dependsOn: [{name: cert-manager}]}
status: {inventory: {entries: [{id: tenant_a_cluster.x-k8s.io_MachineDeployment}]}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {namespace: tenant, name: pool}
spec: {chart: {spec: {chart: pool, version: 1.x, sourceRef: {kind: HelmRepository, name: charts}}}}
status: {inventory: {entries: [{id: tenant_b_cluster.x-k8s.io_MachineDeployment}]}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {namespace: tenant, name: addon}
spec: {chart: {spec: {chart: addon, sourceRef: {kind: HelmRepository, name: charts}}}}
status: {inventory: {entries: [{id: tenant_c_apps_Deployment}]}}
`

const chartOfTheParent = `
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmChart
metadata:
  namespace: tenant
  name: pool
  labels: {kustomize.toolkit.fluxcd.io/namespace: flux, kustomize.toolkit.fluxcd.io/name: flux-system}
spec: {chart: pool, version: 1.2.3, sourceRef: {kind: HelmRepository, name: charts}}
`

func TestPreflightOnShardedFlux(t *testing.T) {
	o := newOperator(t, "--kustomization", "tenant/sharded")
	o.define("", "Kustomization.kustomize.toolkit.fluxcd.io/v1", "GitRepository.source.toolkit.fluxcd.io/v1", "HelmRelease.helm.toolkit.fluxcd.io/v2")
	o.put(namespaces("flux", "tenant") + shardedFlux)
	for _, name := range []string{"source-controller", "source-controller-blue"} {
		o.put(server("flux", name, "", "app: "+name, "{name: http, port: 80, targetPort: http}", "ports: [{name: http, containerPort: 9090}]"))
	}

	// Without Flux's policies, one of ours would cut off the other clients.
	require.Len(t, initWarnings(o.install("flux"), "ServiceAccount tenant/tenant"), 1)
	require.Contains(t, o.files(), "example.com/shard: blue")
	require.Empty(t, o.kubectl("", "get", "networkpolicy", "-n", "flux", "-o", "name"))
	o.requireProblems(ofCheck("kustomization", "ServiceAccount tenant/tenant"))
	o.kubectl("", "create", "rolebinding", "-n", "tenant", "tenant", "--clusterrole=cluster-admin", "--serviceaccount=tenant:tenant")
	o.shell("", "kubectl apply -f rollout-pin/sharded/hook")
	o.requireProblems()

	o.put(ownNamespaceOnly("flux"))
	o.requireProblems(ofCheck("network", "flux/source-controller-blue", "allow-egress"))
	o.install("flux")
	o.requireProblems()
	first := o.files()
	o.generate("flux")
	require.Equal(t, first, o.files(), "what the first run applied does not change the second")
	o.kubectl("", "delete", "networkpolicy", "-n", "flux", "allow-egress")
	o.requireProblems(ofCheck("network", "kubectl delete networkpolicy"))
	o.put(ownNamespaceOnly("flux"))

	// A provider that is installed later, in a group of its own.
	o.define("cluster.x-k8s.io/v1beta1: v1", "AgentMachineTemplate.agents.example.com/v1")
	o.requireProblems(ofCheck("rbac", "get agentmachinetemplates.agents.example.com"))
	o.install("flux")
	o.requireProblems()

	o.put(nestedUnits)
	o.requireProblems(ofCheck("bypasses", "Kustomization tenant/nested", "spec.dependsOn"), ofCheck("bypasses", "HelmRelease tenant/pool", "1.x"))
	o.patch("tenant", "helmrelease/pool", `{"spec": {"chart": {"spec": {"version": "1.2.3"}}}}`)
	o.patch("tenant", "kustomization/nested", `{"spec": {"dependsOn": [{"name": "sharded"}]}}`)
	o.requireProblems()

	// These risks are warnings, so that a preflight which passed under an earlier release still does.
	o.define("", "HelmChart.source.toolkit.fluxcd.io/v1")
	o.put(chartOfTheParent)
	o.patch("tenant", "helmrelease/pool", `{"spec": {"chart": null, "chartRef": {"kind": "HelmChart", "name": "pool"}}}`)
	o.requireWarnings(ofCheck("bypasses", "HelmChart tenant/pool", "flux/flux-system"), ofCheck("removal", "tenant/sharded", "deletionPolicy"))
	o.patch("tenant", "kustomization/sharded", `{"spec": {"deletionPolicy": "Orphan"}}`)
	o.kubectl("", "label", "-n", "tenant", "helmchart/pool", "--overwrite", "kustomize.toolkit.fluxcd.io/name=sharded", "kustomize.toolkit.fluxcd.io/namespace=tenant")
	o.requireWarnings()
	require.NotContains(t, o.generate("flux"), "deletionPolicy")

	o.patch("tenant", "gitrepository/fleet", `{"spec": {"sparseCheckout": ["clusters", "./rollout-approvals/"]}}`)
	require.Len(t, initWarnings(o.generate("flux"), "spec.sparseCheckout", "rollout-pin/sharded/hook"), 1)
	o.patch("tenant", "gitrepository/fleet", fmt.Sprintf(`{"spec": {"sparseCheckout": null, "ignore": %q}}`, "/*\n!/rollout-pin"))
	o.patch("tenant", "kustomization/sharded", `{"spec": {"dependsOn": [{"name": "sharded-preflight", "readyExpr": "true"}], "postBuild": {"substituteFrom": [{"kind": "Secret", "name": "new"}]}}}`)
	o.patch("tenant", "kustomization/sharded-preflight", `{"metadata": {"labels": null}, "spec": {"wait": false}}`)
	o.requireProblems(
		ofCheck("kustomization", "rollout-approvals"),
		ofCheck("bypasses", "tenant/sharded", "readyExpr"),
		ofCheck("secrets", "--secret tenant/new"),
		ofCheck("kustomization", "example.com/shard=blue"),
		ofCheck("kustomization", "spec.wait"),
	)

	// A gate must not depend on what it blocks.
	const gated = "Kustomization tenant/sharded"
	require.Empty(t, initWarnings(o.generate("flux"), gated))
	require.Len(t, initWarnings(o.generate("flux", "--dir", "clusters/gate"), gated, "clusters/gate", "--dir"), 1)
	o.kubectl("", "label", "-n", "tenant", "kustomization/sharded", "kustomize.toolkit.fluxcd.io/name=sharded", "kustomize.toolkit.fluxcd.io/namespace=tenant")
	require.Len(t, initWarnings(o.generate("flux"), gated), 1, "it applies itself")
}

func TestDoctorNamesWhatAReleasedRoleLacks(t *testing.T) {
	released, err := os.ReadFile("../parity/testdata/v0.18.0/flux.yaml")
	require.NoError(t, err)
	const role = "rollout-pin.tenant.sharded"

	o := operator{plane: startOwn(t), t: t, target: []string{"--kustomization", "tenant/sharded"}}
	o.admin = kubeconfig(t, o.plane, "admin", "system:masters")
	t.Chdir(t.TempDir())
	o.define("", "Kustomization.kustomize.toolkit.fluxcd.io/v1", "GitRepository.source.toolkit.fluxcd.io/v1", "HelmRelease.helm.toolkit.fluxcd.io/v2")
	o.define("", "HetznerBareMetalHost.infrastructure.cluster.x-k8s.io/v1beta1")
	o.put(namespaces("flux", "tenant") + shardedFlux)
	o.install("flux")

	namesAsMissing := func(resource string) bool {
		return slices.ContainsFunc(o.doctor(o.admin).results["problem"], ofCheck("rbac", resource).matches)
	}

	o.patch("", "clusterrole/"+role, `{"rules": []}`)
	require.Eventually(t, func() bool { return namesAsMissing("machinedeployments") }, patience, 100*time.Millisecond)

	o.put(strings.ReplaceAll(string(released), "rollout-pin.flux-system.clusters", role))
	lacksOnlyNewerKinds := func() bool { return namesAsMissing("machinehealthchecks") && !namesAsMissing("machinedeployments") }
	require.Eventually(t, lacksOnlyNewerKinds, patience, 100*time.Millisecond)
}
