package policytest

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// impersonate writes as a user whom RBAC permits everything, so that only policies refuse.
func (p *plane) impersonate(t *testing.T, user string, resource schema.GroupVersionResource) dynamic.ResourceInterface {
	t.Helper()
	config := rest.CopyConfig(p.env.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: []string{"system:masters"}}
	client, err := dynamic.NewForConfig(config)
	require.NoError(t, err)
	return client.Resource(resource).Namespace("default")
}

const (
	account = "system:serviceaccount:"
	flux    = account + "flux-system:kustomize-controller"

	poolSpec = `{clusterName: prod, replicas: 1, selector: {matchLabels: {a: b}}, template: {spec: {clusterName: prod,
 bootstrap: {dataSecretName: a}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}}}}`
)

var dryRun = []string{metav1.DryRunAll}

// TestControllersMayWrite: each write is refused from a person and from Flux, and accepted
// from the controller whose job it is.
func TestControllersMayWrite(t *testing.T) {
	p := start(t)
	p.install(t, p.print(t, "machinepools", "rollouts", "nodepool-secrets"))
	deployments := clusters.GroupVersion().WithResource("machinedeployments")
	create := func(resource schema.GroupVersionResource, text string) {
		o, client := object(t, text), p.setup.Resource(resource).Namespace("default")
		_, err := client.Create(t.Context(), o, metav1.CreateOptions{})
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, client.Delete(context.Background(), o.GetName(), metav1.DeleteOptions{})) })
	}
	refused := func(write func(user string) error, users ...string) {
		t.Helper()
		for _, user := range users {
			require.Eventually(t, func() bool { return errors.IsForbidden(write(user)) }, patience, 100*time.Millisecond, user)
		}
	}

	const ofNodePool = "annotations: {hypershift.openshift.io/nodePool: clusters/workers}"
	owner := func(apiVersion string) string {
		return "ownerReferences: [{apiVersion: " + apiVersion + ", kind: Cluster, name: prod, uid: a, controller: true}]"
	}
	for i, test := range []struct {
		metadata         string
		allowed, refused []string
	}{
		{ofNodePool, []string{policy.Operator, account + "elsewhere:operator"}, []string{"alice", flux}},
		{"labels: {}", []string{account + "cattle-system:rancher", account + "eksa-system:eksa-controller-manager"}, []string{"alice", flux, account + "elsewhere:operator"}},
		{owner("example.com/v1"), []string{account + "example:manager"}, []string{"alice"}},
		{owner("cluster.x-k8s.io/v1beta2"), nil, []string{"alice", flux}},
	} {
		name := fmt.Sprint("generated-", i)
		create(deployments, "{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: "+name+", "+test.metadata+"}, spec: "+poolSpec+"}")
		patch := func(user, change string, subresource ...string) error {
			_, err := p.impersonate(t, user, deployments).Patch(t.Context(), name, types.MergePatchType, []byte(change), metav1.PatchOptions{DryRun: dryRun}, subresource...)
			return err
		}
		roll := func(user string) error {
			return patch(user, `{"spec": {"template": {"spec": {"bootstrap": {"dataSecretName": "b"}}}}}`)
		}
		refused(roll, test.refused...)
		for _, user := range test.allowed {
			assert.NoError(t, roll(user), user)
		}
		assert.NoError(t, patch(account+"kube-system:cluster-autoscaler", `{"spec": {"replicas": 2}}`, "scale"))
		assert.NoError(t, patch(account+"capi-system:capi-manager", `{"status": {"replicas": 2}}`, "status"))
	}

	// The entry of the Cluster may lack a bound that its class was meant to add.
	generate := func(user string) error {
		pool := object(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, metadata: {name: generated, labels: {topology.cluster.x-k8s.io/owned: ""},
 annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"}}, spec: `+textedit.First(poolSpec, "selector: {matchLabels: {a: b}}, ", "")+"}")
		_, err := p.impersonate(t, user, clusters.GroupVersion().WithResource("machinepools")).Create(t.Context(), pool, metav1.CreateOptions{DryRun: dryRun})
		return err
	}
	refused(generate, "alice")
	assert.NoError(t, generate(account+"capi-system:capi-manager"))

	secrets := schema.GroupVersionResource{Version: "v1", Resource: "secrets"}
	create(secrets, "{apiVersion: v1, kind: Secret, metadata: {name: user-data-workers-c3481e6f, "+ofNodePool+"}}")
	remove := func(user string) error {
		return p.impersonate(t, user, secrets).Delete(t.Context(), "user-data-workers-c3481e6f", metav1.DeleteOptions{DryRun: dryRun})
	}
	refused(remove, "alice", flux, account+"elsewhere:karpenter-operator")
	for _, user := range []string{policy.Operator, account + "default:karpenter-operator", account + "kube-system:generic-garbage-collector"} {
		assert.NoError(t, remove(user), user)
	}
}

func TestDiffFlagsThePolicyThatStallsHyperShift(t *testing.T) {
	p := start(t)
	p.install(t, textedit.All(p.print(t, "rollouts"), "name: not-the-operator\n", "name: other\n"))
	out, _, code := p.run(t, "admission", "diff")
	require.Equal(t, 1, code)
	require.Contains(t, out, phrase.PolicyStallsOperator)
}

func TestDiffWithoutV1beta2(t *testing.T) {
	p := start(t)
	p.install(t, p.print(t, "rollouts"))
	crds := p.setup.Resource(schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"})
	serve := func(served bool, report string, exit int) {
		patch := fmt.Sprintf(`[{"op": "test", "path": "/spec/versions/1/name", "value": "v1beta2"}, {"op": "replace", "path": "/spec/versions/1/served", "value": %t}]`, served)
		_, err := crds.Patch(t.Context(), "machinedeployments.cluster.x-k8s.io", types.JSONPatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
		assert.EventuallyWithT(t, func(c *assert.CollectT) {
			out, errOut, code := p.run(t, "admission", "diff")
			assert.Regexp(c, report, out, errOut)
			assert.Equal(c, exit, code)
		}, patience, 100*time.Millisecond)
	}
	serve(false, "rollout-pin-rollouts: .*machinedeployments.cluster.x-k8s.io.*v1beta2.*v1beta1", 1)
	serve(true, "rollout-pin-rollouts: ", 0)
}
