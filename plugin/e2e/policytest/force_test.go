package policytest

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

const forcedPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: forced, namespace: default}
spec:
  clusterName: prod
  selector: {matchLabels: {a: b}}
  template:
    spec:
      clusterName: prod
      bootstrap: {dataSecretName: a}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}
      version: `

func TestForcedApplyKeepsThePool(t *testing.T) {
	p := start(t)
	dir := t.TempDir()
	kubeconfig := filepath.Join(dir, "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, []byte(p.kubeconfig), 0o600))
	pools := p.user.Resource(clusters.GroupVersion().WithResource("machinedeployments")).Namespace("default")
	apply := func(version string) (types.UID, string) {
		cmd := exec.Command(realtest.Kubectl(t), "apply", "--force", "-f", "-", "--kubeconfig", kubeconfig, "--cache-dir", dir)
		cmd.Stdin = strings.NewReader(forcedPool + version)
		out, applyErr := cmd.CombinedOutput()
		pool, err := pools.Get(t.Context(), "forced", metav1.GetOptions{})
		require.NoError(t, err, "%v: %s", applyErr, out)
		return pool.GetUID(), string(out)
	}
	install := func(manifests string, refused func(error) bool) {
		p.install(t, manifests)
		require.Eventually(t, func() bool {
			patch := []byte(`{"spec": {"template": {"spec": {"version": "v1.33.0"}}}}`)
			_, err := pools.Patch(t.Context(), "forced", types.MergePatchType, patch, metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
			return refused(err)
		}, patience, 100*time.Millisecond)
	}
	created, _ := apply("v1.32.1")
	t.Cleanup(func() { require.NoError(t, pools.Delete(context.Background(), "forced", metav1.DeleteOptions{})) })

	current := p.print(t, "rollouts")
	install(current, errors.IsForbidden)
	uid, out := apply("v1.32.4")
	require.Equal(t, created, uid)
	require.Contains(t, out, "rollout/not-allowed")

	install(textedit.All(current, "    reason: Forbidden\n", ""), errors.IsInvalid)
	uid, _ = apply("v1.32.4")
	require.NotEqual(t, created, uid, "without a reason, as in earlier releases, the pool is recreated")
	out, _, code := p.run(t, "admission", "diff")
	require.Equal(t, 1, code)
	require.Contains(t, out, "HTTP 422")
}

// Flux also recreates an object when the message calls a field immutable.
func TestNoPolicyTriggersRecreation(t *testing.T) {
	for _, profile := range topology.Profiles() {
		options := policy.Options{Profile: topology.Profile(profile)}
		for _, p := range policy.Catalog(options) {
			definition, _ := p.Objects(options)
			require.NotContains(t, definition.String(), "immutable")
			for _, v := range definition.Spec.Validations {
				require.Equal(t, metav1.StatusReasonForbidden, *v.Reason)
			}
		}
	}
}
