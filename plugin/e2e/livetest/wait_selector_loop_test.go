package livetest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// testSelectorLoop plays HyperShift v0.1.86 to v0.1.89. Their operator removes the cluster's label from the selector
// of an in-place pool's MachineSet in every reconcile, and Cluster API puts it back. The operator always writes last
// here, so the MachineSet's status is one generation behind whenever wait looks.
func testSelectorLoop(t *testing.T, h *hosted) {
	require.NoError(t, h.client.Delete(t.Context(), h.object("MachineDeployment")))
	h.edit("NodePool", "spec: {management: {upgradeType: InPlace}}")
	h.observePool("")
	set := h.decode(fmt.Sprintf(`
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: workers
  namespace: %[1]s-shop
  annotations:
    hypershift.openshift.io/nodePool: %[1]s/workers
    hypershift.openshift.io/nodePoolCurrentConfigVersion: %[2]s
    hypershift.openshift.io/nodePoolTargetConfigVersion: %[2]s
spec:
  clusterName: shop
  replicas: 2
  selector: {matchLabels: {shop-workers: shop-workers}}
  template: {spec: {version: 4.18.5, bootstrap: {dataSecretName: user-data-workers-%[2]s}}}`, h.namespace, firstHash))
	require.NoError(t, h.client.Create(t.Context(), set))

	patch := func(text string) { require.NoError(t, h.client.Patch(t.Context(), set, h.mergePatch(text))) }
	loopOnce := func(machines int) {
		patch("spec: {selector: {matchLabels: {cluster.x-k8s.io/cluster-name: shop}}}")
		status := fmt.Sprintf("status: {observedGeneration: %d, replicas: %d, availableReplicas: %[2]d, readyReplicas: %[2]d}", set.GetGeneration(), machines)
		require.NoError(t, h.client.Status().Patch(t.Context(), set, h.mergePatch(status)))
		patch("spec: {selector: {matchLabels: {cluster.x-k8s.io/cluster-name: null}}}")

		observed, _, err := unstructured.NestedInt64(set.Object, "status", "observedGeneration")
		require.NoError(t, err)
		require.Equal(t, set.GetGeneration()-1, observed)
	}

	loopOnce(2)
	run := h.waitJSON("workers")
	run.Exits(0)
	requireStates(t, run, poolStates{"workers": "Healthy"})

	// The loop does not hide a scale-up.
	h.edit("NodePool", "spec: {replicas: 3}")
	patch("spec: {replicas: 3}")
	h.observePool("")
	loopOnce(2)
	h.waitJSON("workers", "--timeout", "1ms").Exits(3)
	loopOnce(3)
	h.report("NodePool", "{replicas: 3}")
	h.waitJSON("workers").Exits(0)
}
