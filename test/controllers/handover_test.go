package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// testHandoverToAutoscaler tries what `preflight doctor` advises for an ignored size in a topology: the
// pool keeps its machines if the autoscaler's annotations replace its replicas.
func (p *plane) testHandoverToAutoscaler(t *testing.T) {
	t.Parallel()
	const pool = "MachineDeployment/web"
	class := complete(readFolder(t, "../../examples/classes/classes"))
	for _, o := range class {
		if o.GetKind() == "KubeadmConfigTemplate" { // Its schema refuses the example's empty spec.
			require.NoError(t, unstructured.SetNestedField(o.Object, "cloud-config", "spec", "template", "spec", "format"))
		}
	}

	w := p.world(t, "shop")
	applyPool := func(fields string) {
		cluster := decode(t, []byte(`
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop}
spec:
  topology:
    classRef: {name: general}
    version: v1.33.1
    controlPlane: {replicas: 1}
    workers:
      machineDeployments:
      - {class: worker, name: web, `+fields+`}`))
		require.NoError(t, w.apply(t.Context(), cluster))
		w.settle(t)
		require.NoError(t, w.troubles())
	}
	require.NoError(t, w.apply(t.Context(), class))

	applyPool("replicas: 9")
	machines := w.machines(t.Context())[pool]
	require.Len(t, machines, 9)

	const annotations = `annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1", cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "20"}`
	applyPool("metadata: {" + annotations + "}")
	require.Equal(t, machines, w.machines(t.Context())[pool])

	applyPool("metadata: {labels: {team: blue}, " + annotations + "}")
	require.Equal(t, machines, w.machines(t.Context())[pool])

	applyPool("replicas: 9")
	applyPool("metadata: {labels: {team: blue}}")
	require.Len(t, w.machines(t.Context())[pool], 1, "without the annotations, the size defaults to 1")
}
