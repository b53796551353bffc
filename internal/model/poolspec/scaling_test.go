package poolspec

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

type scalingAnswer struct {
	maximum                     string
	autoscaled, ignoresReplicas bool
}

func answerOf(s Scaling) scalingAnswer {
	return scalingAnswer{maximum: s.Limits().Max.Text(), autoscaled: s.Autoscaled(), ignoresReplicas: s.IgnoresReplicas()}
}

func TestScalingOfAMachinePool(t *testing.T) {
	const managedBy = ReplicasManagedBy + ": external"
	byCloud := scalingAnswer{maximum: "9", autoscaled: true, ignoresReplicas: true}
	for _, c := range []struct {
		name, kind, spec, annotations string
		want                          scalingAnswer
	}{
		{name: "bounds of an Auto Scaling group", kind: "AWSMachinePool", spec: "maxSize: 9", want: scalingAnswer{maximum: "9"}},
		{name: "EKS with an external autoscaler", kind: "AWSManagedMachinePool", spec: "scaling: {maxSize: 9}", annotations: managedBy, want: byCloud},
		{name: "the annotation is false", kind: "AWSMachinePool", annotations: ReplicasManagedBy + ": 'false'"},
		{name: "the lower of two maximums", kind: "AWSMachinePool", spec: "maxSize: 9", annotations: wellknown.AutoscalerMaxSizeAnnotation + ": '20'", want: scalingAnswer{maximum: "9", autoscaled: true}},
		{name: "ROSA", kind: "ROSAMachinePool", spec: "autoscaling: {maxReplicas: 9}", want: byCloud},
		{name: "AKS", kind: "AzureManagedMachinePool", spec: "scaling: {maxSize: 9}", want: byCloud},
		{name: "AKS disregards the annotation", kind: "AzureManagedMachinePool", annotations: managedBy, want: scalingAnswer{autoscaled: true}},
		{name: "ASO", kind: "AzureASOManagedMachinePool", spec: "resources: [{spec: {}}, {spec: {enableAutoScaling: true, maxCount: 9}}]", want: byCloud},
		{name: "ASO without the switch", kind: "AzureASOManagedMachinePool", spec: "resources: [{spec: {maxCount: 9}}]"},
		{name: "an unreadable switch", kind: "AzureASOManagedMachinePool", spec: "resources: [{spec: {enableAutoScaling: '${ON}'}}]", want: scalingAnswer{autoscaled: true}},
		{name: "GKE", kind: "GCPManagedMachinePool", spec: "scaling: {maxCount: 9}", want: byCloud},
		{name: "GKE switched off", kind: "GCPManagedMachinePool", spec: "scaling: {maxCount: 9, enableAutoscaling: false}"},
		{name: "a kind without a description", kind: "ExampleMachinePool", spec: "scaling: {maxCount: 9}", want: scalingAnswer{maximum: "9", autoscaled: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			pool := object(t, "kind: MachinePool, metadata: {annotations: {"+c.annotations+"}}, "+
				"spec: {template: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: "+c.kind+"}}}}")
			find := func(model.Reference) *model.Object { return object(t, "spec: {"+c.spec+"}") }
			assert.Equal(t, c.want, answerOf(ScalingOf(pool, find)))
		})
	}
}

func TestScalingOfATopologyEntry(t *testing.T) {
	const kind = "AzureManagedMachinePoolTemplate"
	const ref = "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: " + kind + "}"
	byCloud := scalingAnswer{maximum: "9", autoscaled: true, ignoresReplicas: true}
	for _, c := range []struct {
		name, workerClass, patch string
		want                     scalingAnswer
	}{
		{name: "an annotation of the class", workerClass: "metadata: {annotations: {" + wellknown.AutoscalerMaxSizeAnnotation + ": '5'}}", want: scalingAnswer{maximum: "5", autoscaled: true}},
		{name: "a template in v1beta1", workerClass: "template: {infrastructure: {ref: " + ref + "}}", want: byCloud},
		{name: "a patch of another field", workerClass: "infrastructure: {templateRef: " + ref + "}", patch: "{path: /spec/template/spec/sku}", want: byCloud},
		{name: "a patch of the limits", workerClass: "infrastructure: {templateRef: " + ref + "}", patch: "{path: /spec/template/spec/scaling}", want: scalingAnswer{autoscaled: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			byKind := map[string]*model.Object{
				"ClusterClass": object(t, "spec: {workers: {machinePools: [{class: default, "+c.workerClass+"}]}, "+
					"patches: [{definitions: [{selector: {kind: "+kind+"}, jsonPatches: ["+c.patch+"]}]}]}"),
				kind: object(t, "spec: {template: {spec: {scaling: {maxSize: 9}}}}"),
			}
			find := func(ref model.Reference) *model.Object { return byKind[ref.Kind] }
			entry := object(t, "class: default, replicas: 0").Value
			assert.Equal(t, c.want, answerOf(ScalingOfEntry(object(t, "kind: Cluster"), "MachinePool", entry, find)))
		})
	}
}
