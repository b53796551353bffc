package livetest

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

const metalPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: metal}
spec:
  clusterName: edge
  replicas: 1
  selector: {}
  template:
    spec:
      clusterName: edge
      version: v1.33.4
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: Metal3MachineTemplate, name: web}
`

// metalStock has no spare: a machine of another owner has the second host and the second address.
const metalStock = `---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3MachineTemplate, metadata: {name: web, namespace: metal}, spec: {template: {spec: {dataTemplate: {name: web}}}}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3DataTemplate, metadata: {name: web, namespace: metal},
  spec: {networkData: {networks: {ipv4: [{fromPoolRef: {apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: nodes}}]}}}}
---
{apiVersion: ipam.cluster.x-k8s.io/v1alpha2, kind: InClusterIPPool, metadata: {name: nodes, namespace: metal},
  spec: {addresses: [10.0.0.4-10.0.0.5], prefix: 24}, status: {ipAddresses: {used: 2}}}
---
{apiVersion: metal3.io/v1alpha1, kind: BareMetalHost, metadata: {name: a, namespace: metal}, spec: {consumerRef: {name: web-1}}}
---
{apiVersion: metal3.io/v1alpha1, kind: BareMetalHost, metadata: {name: b, namespace: metal}, spec: {consumerRef: {name: other}}}
`

func (p *plane) installMetalKinds(t *testing.T) {
	t.Helper()
	options := envtest.CRDInstallOptions{MaxTime: 5 * time.Minute}
	for name, apiVersion := range map[string]string{
		"Metal3MachineTemplate": "infrastructure.cluster.x-k8s.io/v1beta1", "Metal3DataTemplate": "infrastructure.cluster.x-k8s.io/v1beta1",
		"InClusterIPPool": "ipam.cluster.x-k8s.io/v1alpha2", "BareMetalHost": "metal3.io/v1alpha1",
	} {
		group, version, _ := strings.Cut(apiVersion, "/")
		crd := &apiextensionsv1.CustomResourceDefinition{}
		require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, `
metadata: {name: %[1]ss.%[2]s}
spec:
  group: %[2]s
  scope: Namespaced
  names: {kind: %[3]s, plural: %[1]ss}
  versions: [{name: %[4]s, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]`,
			strings.ToLower(name), group, name, version), crd))
		options.CRDs = append(options.CRDs, crd)
	}
	_, err := envtest.InstallCRDs(p.env.Config, options)
	require.NoError(t, err)

	// preflight doctor, which other tests run, asks for the right to read every installed provider.
	t.Cleanup(func() { require.NoError(t, envtest.UninstallCRDs(p.env.Config, options)) })
}

func TestCheckFindsNoRoom(t *testing.T) {
	p := start(t)
	p.installMetalKinds(t)
	require.NoError(t, p.apply(metalPool+metalStock))
	t.Cleanup(func() { // other tests count the pools of all namespaces
		pool := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte(metalPool), &pool.Object))
		require.NoError(t, p.client.Delete(context.Background(), pool))
	})

	check := func(t *testing.T, account, manifest string, flags ...string) jsonReport {
		file := filepath.Join(t.TempDir(), "new.yaml")
		require.NoError(t, os.WriteFile(file, []byte(manifest), 0o600))
		got := run(t, append([]string{"check", "-f", file, "-o", "json", "--kubeconfig", account}, flags...)...)
		require.Zero(t, got.code, got.out+got.errOut)
		return decodeReport(t, got.out)
	}
	upgraded := textedit.First(metalPool, "v1.33.4", "v1.33.5")

	t.Run("role", func(t *testing.T) {
		report := check(t, userNamed(t, p, "no-room", "../../../gitops/rbac/check.yaml"), upgraded)
		require.Equal(t, []string{"rollout/no-room", "rollout/no-room"}, report.rules())
		subjects := report.Findings[0].Subject + " " + report.Findings[1].Subject
		assert.Contains(t, subjects, "BareMetalHost")
		assert.Contains(t, subjects, "nodes")
		assert.Empty(t, report.deniedReads())
	})

	t.Run("released role", func(t *testing.T) {
		account := userNamed(t, p, "no-room-released", "testdata/roles-aba6c137/check.yaml")
		report := check(t, account, upgraded, "--max-machines", "1")
		assert.Contains(t, report.deniedReads()["capacity"], "baremetalhosts", report)
		assert.NotContains(t, report.rules(), "rollout/no-room")
		assert.Empty(t, check(t, account, metalPool, "--no-rollout").deniedReads(), "a pool that does not roll needs no spare")
	})
}
