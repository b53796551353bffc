package livetest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// agentPod makes the reader list DaemonSets and volumes too. A dump without a pod of kube-system is partial.
const agentPod = `
{apiVersion: v1, kind: Pod, metadata: {name: agent, namespace: kube-system, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, controller: true}]},
  spec: {nodeName: web-2, containers: [{name: main, image: agent}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
`

// drainSample reads a file of the example, with the cluster that the shipped role names.
func drainSample(t *testing.T, name string) string {
	t.Helper()
	return strings.ReplaceAll(fixture.Read(t, "../../../examples/drain/"+name), "shop", "my-cluster")
}

// startSelfManaged starts a cluster that has the example's pools and workloads. The other
// tests count the pools and Nodes of the shared one.
func startSelfManaged(t *testing.T) *plane {
	t.Helper()
	p := &plane{env: &envtest.Environment{
		BinaryAssetsDirectory:    realtest.Kube(t),
		CRDDirectoryPaths:        []string{"../../../testdata/crds"},
		CRDInstallOptions:        envtest.CRDInstallOptions{MaxTime: 5 * time.Minute},
		ControlPlaneStartTimeout: 5 * time.Minute,
	}}
	config, err := p.env.Start()
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, p.env.Stop()) })
	p.client, err = client.New(config, client.Options{})
	require.NoError(t, err)
	p.admin = kubeconfig(t, p, "admin", "system:masters")

	var workloads unstructured.UnstructuredList
	require.NoError(t, yaml.Unmarshal([]byte(drainSample(t, "workload.yaml")), &workloads))
	for _, item := range workloads.Items {
		status, hasStatus := item.Object["status"]
		require.NoError(t, p.create(&item))
		if hasStatus {
			item.Object["status"] = status
			require.NoError(t, p.client.Status().Update(t.Context(), &item))
		}
	}
	require.NoError(t, p.apply(drainSample(t, "base.yaml")+"---"+agentPod))
	return p
}

func TestWorkloadRoles(t *testing.T) {
	const hangs = "will hang while draining: PodDisruptionBudget billing/ledger"
	p := startSelfManaged(t)
	dir := t.TempDir()
	fixture.Unpack(t, dir, "-- new.yaml --\n"+drainSample(t, "new.yaml")+"-- base.yaml --\n"+drainSample(t, "base.yaml"))
	base := filepath.Join(dir, "base.yaml")

	kubectl := func(account, line string) ([]byte, error) {
		args := append(strings.Fields(line), "--kubeconfig", account, "--cache-dir", dir)
		return exec.CommandContext(t.Context(), realtest.Kubectl(t), args...).CombinedOutput()
	}
	asAdmin := func(line string) {
		out, err := kubectl(p.admin, line)
		require.NoError(t, err, string(out))
	}
	// The server learns of a new role a moment after it is there.
	expect := func(text, account, base, workload string) {
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			got := run(t, "check", "-f", filepath.Join(dir, "new.yaml"), "--base", base, "--workload", workload, "--kubeconfig", account, "-o", "json")
			assert.Contains(c, got.out+got.errOut, text)
		}, time.Minute, 500*time.Millisecond)
	}

	reader := kubeconfig(t, p, "reader")
	expect("gitops/rbac/workload.yaml", reader, base, "my-cluster=context:envtest")
	asAdmin("apply -f ../../../gitops/rbac/workload.yaml")
	asAdmin("create clusterrolebinding reader --clusterrole rollout-pin-workload --user reader")
	expect(hangs, reader, base, "my-cluster=context:envtest")

	for _, format := range []string{"yaml", "json"} {
		text, err := kubectl(reader, "get nodes,namespaces,pods,pdb,daemonsets,pv,pvc,events -A -o "+format)
		require.NoError(t, err, string(text))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "dump"), text, 0o600))
		expect("my-cluster-cache can drain", reader, base, "my-cluster="+filepath.Join(dir, "dump"))
	}

	gate := user(t, p, "check.yaml")
	asAdmin("-n prod create secret generic my-cluster-kubeconfig --from-file value=" + p.admin)
	expect("403 Forbidden", gate, "live", "from-secrets")
	asAdmin("-n prod apply -f ../../../gitops/rbac/workload-secrets.yaml")
	asAdmin("-n prod create rolebinding gate --role rollout-pin-workload-secrets --user " + strings.ToLower(t.Name()))
	expect(hangs, gate, "live", "from-secrets")

	out, err := kubectl(gate, "-n prod get secret other-kubeconfig")
	require.Error(t, err)
	assert.Contains(t, string(out), "Forbidden")

	require.NoError(t, p.apply("{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDrainRule, metadata: {name: skip, namespace: prod}, spec: {drain: {behavior: Skip}}}"))
	expect("my-cluster-web can drain", gate, "live", "from-secrets")
}
