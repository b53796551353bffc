package gitops

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// metalPool reads a Secret, and takes the only host.
const metalPool = `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: metal}
spec:
  clusterName: shop
  replicas: 1
  selector: {matchLabels: {pool: metal}}
  template:
    metadata: {labels: {pool: metal}}
    spec:
      clusterName: shop
      version: v1.34.1
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: metal}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: Metal3MachineTemplate, name: metal}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: metal}
spec:
  template:
    spec:
      files: [{path: /etc/mirror.toml, contentFrom: {secret: {name: mirror, key: hosts}}}]
      joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: pod-infra-container-image, value: pause}]}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: Metal3MachineTemplate
metadata: {name: metal}
spec: {template: {spec: {image: {url: "http://images.example/node.raw"}}}}
`

const (
	mirrorSecret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: mirror}, stringData: {hosts: registry.example.com}}\n"
	onlyHost     = "{apiVersion: metal3.io/v1alpha1, kind: BareMetalHost, metadata: {name: a, namespace: clusters}, spec: {online: true}}"
)

// testNewMachines covers the rules that ask whether new machines can start. The host is only in
// the cluster, and the role may not read the Secret.
func (g gated) testNewMachines(t *testing.T) {
	g.apply(t, onlyHost)

	// The termination message has only what blocks the sync.
	requireReported := func(severity string, rules ...string) {
		t.Helper()
		report := g.kubelet.lastReport(t)
		for _, rule := range rules {
			require.NotEmpty(t, report.objectsOf(severity, rule), "no %s %s in %+v", severity, rule, report.Findings)
		}
		report.requireRoleSuffices(t)
	}

	g.write(t, "clusters/metal.yaml", metalPool+mirrorSecret)
	g.requireApplied(t)
	require.NotContains(t, g.kubelet.lastLog(), "rollout/missing-secret")

	broken := strings.NewReplacer(
		"v1.34.1", "v1.35.0",
		"value: pause}", `value: pause}, {name: node-labels, value: k8s.io/a=b}, {name: max-pod, value: "9"}, {name: register-node, value: "false"}`,
		"key: hosts", "key: other",
	).Replace(metalPool)
	g.write(t, "clusters/metal.yaml", broken+mirrorSecret)
	g.requireBlocked(t, "metal")
	requireReported("error", "rollout/removed-flag", "rollout/refused-value", "rollout/missing-secret")
	requireReported("warning", "rollout/unknown-argument", "rollout/cannot-join", "rollout/no-room")

	// An annotation on the live Secret may keep it from being pruned.
	g.write(t, "clusters/metal.yaml", metalPool)
	g.requireApplied(t)
	requireReported("warning", "rollout/missing-secret")
}
