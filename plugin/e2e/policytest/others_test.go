package policytest

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// TestOtherPolicies: what the policies beside those about pins refuse, and what they let
// pass.
func TestOtherPolicies(t *testing.T) {
	p := start(t)
	p.install(t, p.print(t, "machinepools", "rollouts", "nodepool-memory", "nodepool-secrets"))
	core, hyperShift := schema.GroupVersion{Group: "cluster.x-k8s.io", Version: "v1beta2"}, schema.GroupVersion{Group: "hypershift.openshift.io", Version: "v1beta1"}
	broken := object(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, metadata: {name: broken, namespace: default, annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"}},
 spec: {clusterName: prod, template: {spec: {clusterName: prod, bootstrap: {dataSecretName: a}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachinePool, name: a}}}}}`)
	p.await(t, broken, core.WithResource("machinepools"), "machinepool/autoscaling-annotations")
	for _, test := range []struct {
		resource         schema.GroupVersionResource
		object, harmless string
		change, want     string // without a change it is deleted
	}{
		{
			resource: core.WithResource("machinedeployments"),
			object: `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: md-0, namespace: default}, spec: {clusterName: prod, replicas: 1, selector: {matchLabels: {a: b}},
 template: {metadata: {labels: {a: b}}, spec: {clusterName: prod, version: v1.32.1, bootstrap: {dataSecretName: a}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}}}}}`,
			harmless: `{"spec": {"replicas": 5}}`, change: `{"spec": {"template": {"spec": {"version": "v1.32.4"}}}}`,
			want: "rollout/not-allowed: MachineDeployment/md-0: .*spec.template.spec.version",
		},
		{
			resource: schema.GroupVersionResource{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Resource: "kubeadmcontrolplanes"},
			object: `{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, metadata: {name: plane, namespace: default}, spec: {replicas: 3, version: v1.32.1,
 machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}}}, kubeadmConfigSpec: {preKubeadmCommands: [a]}}}`,
			harmless: `{"spec": {"replicas": 5, "kubeadmConfigSpec": {"clusterConfiguration": {"dns": {"imageTag": "v1.11.4"}}}}}`,
			change:   `{"spec": {"kubeadmConfigSpec": {"preKubeadmCommands": ["b"]}}}`,
			want:     "rollout/not-allowed: KubeadmControlPlane/plane: .*spec.kubeadmConfigSpec.preKubeadmCommands",
		},
		{
			resource: hyperShift.WithResource("nodepools"),
			object:   `{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: workers, namespace: default, annotations: {hypershift.openshift.io/nodePoolCurrentConfig: a}}}`,
			harmless: `{"spec": {"replicas": 5}, "metadata": {"annotations": {"example.com/a": "b"}}}`, change: `{"metadata": {"annotations": {"hypershift.openshift.io/nodePoolCurrentConfig": null}}}`,
			want: "nodepool/controller-annotation-in-git: NodePool/workers: .*hypershift.openshift.io/nodePoolCurrentConfig\\b",
		},
		{
			resource: schema.GroupVersionResource{Version: "v1", Resource: "secrets"},
			object:   `{apiVersion: v1, kind: Secret, metadata: {name: token-workers-c3481e6f, namespace: default, annotations: {hypershift.openshift.io/nodePool: clusters/workers}}}`,
			harmless: `{"metadata": {"labels": {"a": "b"}}}`, want: "nodepool/token-missing: Secret/token-workers-c3481e6f: .*NodePool workers",
		},
	} {
		o := object(t, test.object)
		setup, user := p.setup.Resource(test.resource).Namespace("default"), p.user.Resource(test.resource).Namespace("default")
		_, err := setup.Create(t.Context(), o, metav1.CreateOptions{})
		require.NoError(t, err)
		t.Cleanup(func() { _ = setup.Delete(context.Background(), o.GetName(), metav1.DeleteOptions{}) })
		_, err = user.Patch(t.Context(), o.GetName(), types.MergePatchType, []byte(test.harmless), metav1.PatchOptions{})
		require.NoError(t, err, o.GetName())
		dry := []string{metav1.DryRunAll}
		require.Eventually(t, func() bool { // each policy comes into force on its own
			if test.change == "" {
				err = user.Delete(t.Context(), o.GetName(), metav1.DeleteOptions{DryRun: dry})
			} else {
				_, err = user.Patch(t.Context(), o.GetName(), types.MergePatchType, []byte(test.change), metav1.PatchOptions{DryRun: dry})
			}
			return err != nil
		}, patience, 100*time.Millisecond, o.GetName())
		require.Regexp(t, test.want, err.Error())
	}
}

// TestDiff: installed policies are told apart from what this version makes.
func TestDiff(t *testing.T) {
	p := start(t)
	out, _, code := p.run(t, "admission", "diff")
	require.Equal(t, 1, code)
	require.Contains(t, out, "admission print | kubectl apply")

	p.install(t, p.print(t, "pins", "machinepools", "--namespace-selector", "team in (a, b)"))
	out, errOut, code := p.run(t, "admission", "diff")
	require.Zero(t, code, out+errOut)
	require.Regexp(t, `^rollout-pin-machinepools: .*\nrollout-pin-pins: .*\n$`, out)

	policy, binding := p.setup.Resource(policies("ValidatingAdmissionPolicy")), p.setup.Resource(policies("ValidatingAdmissionPolicyBinding"))
	_, err := policy.Patch(t.Context(), "rollout-pin-pins", types.JSONPatchType, []byte(`[{"op": "replace", "path": "/spec/failurePolicy", "value": "Ignore"}]`), metav1.PatchOptions{})
	require.NoError(t, err)
	require.NoError(t, binding.Delete(t.Context(), "rollout-pin-machinepools", metav1.DeleteOptions{}))
	out, _, code = p.run(t, "admission", "diff")
	require.Equal(t, 1, code)
	require.Regexp(t, `rollout-pin-pins: .*\n.*ValidatingAdmissionPolicy spec.failurePolicy\n`, out)
	require.Contains(t, out, "kubectl rollout-pin admission print pins --profile caep --exempt-group break-glass --namespace-selector 'team in (a, b)' | kubectl apply -f -\n")
	require.Regexp(t, `rollout-pin-machinepools: .*\n.*`+regexp.QuoteMeta(phrase.PolicyUnbound), out)
}

var shellBlock = regexp.MustCompile("(?ms)^```sh\n(.*?)^```$")

// TestCommandsOfPage runs the commands of docs/admission.md in order, and what they apply
// leaves nothing to change.
func TestCommandsOfPage(t *testing.T) {
	p := start(t)
	dir := program.InPath(t)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kubeconfig"), []byte(p.kubeconfig), 0o600))
	text, err := os.ReadFile("../../../docs/admission.md")
	require.NoError(t, err)
	blocks := shellBlock.FindAllStringSubmatch(string(text), -1)
	require.NotEmpty(t, blocks)
	run := func(script string) {
		cmd := exec.Command("bash", "-euo", "pipefail", "-c", script)
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "HOME="+dir, "KUBECONFIG="+filepath.Join(dir, "kubeconfig"),
			"PATH="+strings.Join([]string{dir, filepath.Dir(realtest.Kubectl(t)), os.Getenv("PATH")}, string(os.PathListSeparator)))
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s\n%s", script, out)
	}
	for _, block := range blocks {
		run(block[1])
	}
	run("kubectl diff -f policies")
	run("kubectl delete validatingadmissionpolicies,validatingadmissionpolicybindings -l app.kubernetes.io/managed-by=kubectl-rollout-pin")
}
