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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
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
	hangs := []string{`"rule": "rollout/drain-blocked"`, `"subject": "PodDisruptionBudget/billing/ledger"`}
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
	expect := func(account, base, workload string, texts ...string) {
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			got := run(t, "check", "-f", filepath.Join(dir, "new.yaml"), "--base", base, "--workload", workload, "--kubeconfig", account, "-o", "json")
			for _, text := range texts {
				assert.Contains(c, got.out+got.errOut, text)
			}
		}, patience, 500*time.Millisecond)
	}

	reader := kubeconfig(t, p, "reader")
	expect(reader, base, "my-cluster=context:envtest", "gitops/rbac/workload.yaml")
	worktree.Track(t, "gitops/rbac")
	asAdmin("apply -f ../../../gitops/rbac/workload.yaml")
	asAdmin("create clusterrolebinding reader --clusterrole rollout-pin-workload --user reader")
	expect(reader, base, "my-cluster=context:envtest", hangs...)

	for _, format := range []string{"yaml", "json"} {
		text, err := kubectl(reader, "get nodes,namespaces,pods,pdb,daemonsets,pv,pvc,events -A -o "+format)
		require.NoError(t, err, string(text))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "dump"), text, 0o600))
		expect(reader, base, "my-cluster="+filepath.Join(dir, "dump"), "my-cluster-cache "+phrase.CanDrain)
	}

	gate := user(t, p, "check.yaml")
	asAdmin("-n prod create secret generic my-cluster-kubeconfig --from-file value=" + p.admin)
	expect(gate, "live", "from-secrets", "403 Forbidden")
	asAdmin("-n prod apply -f ../../../gitops/rbac/workload-secrets.yaml")
	asAdmin("-n prod create rolebinding gate --role rollout-pin-workload-secrets --user " + strings.ToLower(t.Name()))
	expect(gate, "live", "from-secrets", hangs...)

	out, err := kubectl(gate, "-n prod get secret other-kubeconfig")
	require.Error(t, err)
	assert.Contains(t, string(out), "Forbidden")

	require.NoError(t, p.apply("{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDrainRule, metadata: {name: skip, namespace: prod}, spec: {drain: {behavior: Skip}}}"))
	expect(gate, "live", "from-secrets", "my-cluster-web "+phrase.CanDrain)
}
