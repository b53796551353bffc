package policytest

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// wrong is a Cluster that the policies would refuse, stored before they came.
const wrong = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: wrong, namespace: default}
spec:
  topology:
    classRef: {name: general}
    version: v1.32.0
    workers:
      machineDeployments:
      - {class: workers, name: md-0, version: v1.20.0, replicas: 3}
      - {class: workers, name: md-1}
`

// print is what `admission print` prints.
func (p *plane) print(t testing.TB, args ...string) string {
	t.Helper()
	out, errOut, code := p.run(t, append([]string{"admission", "print", "--exempt-group", exempt}, args...)...)
	require.Zero(t, code, errOut)
	return out
}

// TestUnrelatedUpdatesPass: what has nothing to do with pins is written even to a Cluster
// that is wrong already.
func TestUnrelatedUpdatesPass(t *testing.T) {
	p := start(t)
	p.install(t, p.print(t))
	p.await(t, object(t, probe), clusters, "pin/syntax")
	setup, user := p.setup.Resource(clusters).Namespace("default"), p.user.Resource(clusters).Namespace("default")
	_, err := setup.Create(t.Context(), object(t, wrong), metav1.CreateOptions{})
	require.NoError(t, err)
	t.Cleanup(func() { _ = setup.Delete(t.Context(), "wrong", metav1.DeleteOptions{}) })
	for _, edit := range []struct{ name, patch string }{ // in this order: the last takes away what is there
		{"labels and annotations", `[{"op": "add", "path": "/metadata/labels", "value": {"a": "b"}}, {"op": "add", "path": "/metadata/annotations", "value": {"c": "d"}}]`},
		{"replicas", `[{"op": "replace", "path": "/spec/topology/workers/machineDeployments/0/replicas", "value": 5}]`},
		{"pause", `[{"op": "add", "path": "/spec/paused", "value": true}]`},
		{"finalizer", `[{"op": "add", "path": "/metadata/finalizers", "value": ["example.com/wait"]}]`},
		{"no finalizer", `[{"op": "remove", "path": "/metadata/finalizers"}]`},
	} {
		_, err := user.Patch(t.Context(), "wrong", types.JSONPatchType, []byte(edit.patch), metav1.PatchOptions{})
		require.NoError(t, err, edit.name)
	}
	_, err = user.Patch(t.Context(), "wrong", types.MergePatchType, []byte(`{"status": {"phase": "Provisioned"}}`), metav1.PatchOptions{}, "status")
	require.NoError(t, err, "status")
	_, err = user.Patch(t.Context(), "wrong", types.JSONPatchType, []byte(`[{"op": "replace", "path": "/spec/topology/workers/machineDeployments/0/version", "value": "v1.19.0"}]`), metav1.PatchOptions{})
	require.Error(t, err)
	require.Regexp(t, `pin/downgrade: MachineDeployment/md-0: .*v1\.20\.0.*v1\.19\.0`, err.Error())
}

// older is a policy of the same name as an earlier version would have left it.
const older = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: rollout-pin-pins}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - {apiGroups: [cluster.x-k8s.io], apiVersions: [v1beta2], operations: [CREATE], resources: [clusters]}
  variables:
  - {name: gone, expression: "true"}
  validations:
  - {expression: "!variables.gone", message: the old rule}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: rollout-pin-pins}
spec: {policyName: rollout-pin-pins, validationActions: [Deny]}
`

// TestUpgradeInPlace: applying the policies over older ones leaves nothing of those.
func TestUpgradeInPlace(t *testing.T) {
	p := start(t)
	p.install(t, older)
	p.await(t, object(t, probe), clusters, "the old rule")
	p.install(t, p.print(t))
	p.await(t, object(t, probe), clusters, "pin/syntax")
	fine := object(t, textedit.First(probe, "broken", "v1.32.0"))
	_, err := p.user.Resource(clusters).Namespace("default").Create(t.Context(), fine, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	require.NoError(t, err)
}

// TestManyPools: hundreds of pinned pools are judged, and more are refused with a reason.
func TestManyPools(t *testing.T) {
	p := start(t)
	p.install(t, p.print(t))
	p.await(t, object(t, probe), clusters, "pin/syntax")
	create := func(pools int) error {
		o := object(t, textedit.First(probe, "broken", "v1.32.0"))
		entries := make([]any, pools)
		for i := range entries {
			entries[i] = map[string]any{"class": "workers", "name": fmt.Sprintf("md-%d", i), "version": "v1.31.0"}
		}
		require.NoError(t, unstructured.SetNestedSlice(o.Object, entries, "spec", "topology", "workers", "machineDeployments"))
		_, err := p.user.Resource(clusters).Namespace("default").Create(t.Context(), o, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		return err
	}
	require.NoError(t, create(200))
	require.NoError(t, create(topology.MostPinned))
	require.ErrorContains(t, create(topology.MostPinned+1), fmt.Sprint(topology.MostPinned))
}

// BenchmarkUpdate measures updates of a Cluster of 20 pinned pools with and without the
// policies, for docs/admission.md. They take turns in two namespaces, one of which the
// policies leave out: whatever else the machine does then slows both alike.
func BenchmarkUpdate(b *testing.B) {
	p := start(b)
	p.install(b, p.print(b, "--warn-headroom", "--namespace-selector", "kubernetes.io/metadata.name=default"))
	p.await(b, object(b, probe), clusters, "pin/syntax")
	cluster := object(b, textedit.All(probe, "probe", "timed", "broken", "v1.32.0"))
	entries := make([]any, 20)
	for i := range entries {
		entries[i] = map[string]any{"class": "workers", "name": fmt.Sprintf("md-%d", i), "version": "v1.32.0"}
	}
	require.NoError(b, unstructured.SetNestedSlice(cluster.Object, entries, "spec", "topology", "workers", "machineDeployments"))
	namespaces := map[string]string{"with": "default", "without": "kube-public"}
	for _, namespace := range namespaces {
		cluster.SetNamespace(namespace)
		_, err := p.setup.Resource(clusters).Namespace(namespace).Create(b.Context(), cluster, metav1.CreateOptions{})
		require.NoError(b, err)
		b.Cleanup(func() {
			_ = p.setup.Resource(clusters).Namespace(namespace).Delete(context.Background(), "timed", metav1.DeleteOptions{})
		})
	}
	const pin = "/spec/topology/workers/machineDeployments/0/version"
	for name, patches := range map[string][]string{
		"pin":   {`[{"op": "remove", "path": "` + pin + `"}]`, `[{"op": "add", "path": "` + pin + `", "value": "v1.32.0"}]`},
		"label": {`[{"op": "add", "path": "/metadata/labels", "value": {"a": "b"}}]`, `[{"op": "remove", "path": "/metadata/labels"}]`},
	} {
		b.Run(name, func(b *testing.B) {
			times := map[string][]time.Duration{}
			for turn := 0; b.Loop(); turn++ {
				for side, namespace := range namespaces {
					at := time.Now()
					_, err := p.user.Resource(clusters).Namespace(namespace).Patch(b.Context(), "timed", types.JSONPatchType, []byte(patches[turn%2]), metav1.PatchOptions{})
					times[side] = append(times[side], time.Since(at))
					require.NoError(b, err)
				}
			}
			for side, list := range times {
				slices.Sort(list)
				b.ReportMetric(float64(list[len(list)/2].Microseconds())/1000, side+"-ms")
			}
		})
	}
}
