package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// patchedTopology is a Cluster whose class has the optional variable image, and patches the workers' machine template.
type patchedTopology struct{ operation, imageDefault, image string }

func (p patchedTopology) manifests() []string {
	schema, variables := "{type: string}", ""
	if p.imageDefault != "" {
		schema = "{type: string, default: " + p.imageDefault + "}"
	}
	if p.image != "" {
		variables = "variables: [{name: image, value: " + p.image + "}]"
	}
	template := func(group, kind string) string {
		return "apiVersion: " + group + ".cluster.x-k8s.io/v1beta2\nkind: " + kind + "\nmetadata: {name: t, namespace: default}\nspec: {template: {spec: {}}}\n"
	}
	return []string{
		template("infrastructure", "DockerClusterTemplate"), template("infrastructure", "DockerMachineTemplate"),
		template("controlplane", "KubeadmControlPlaneTemplate"), template("bootstrap", "KubeadmConfigTemplate"), `
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: basic, namespace: default}
spec:
  infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: t}}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: t}
    machineInfrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: t}}
  workers:
    machineDeployments:
    - class: worker
      bootstrap: {templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: t}}
      infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: t}}
  variables: [{name: image, required: false, schema: {openAPIV3Schema: ` + schema + `}}]
  patches:
  - name: image
    definitions:
    - selector: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, matchResources: {machineDeploymentClass: {names: [worker]}}}
      jsonPatches: [` + p.operation + `]
`, `
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: default}
spec:
  topology:
    classRef: {name: basic}
    version: v1.33.2
    controlPlane: {replicas: 3}
    workers: {machineDeployments: [{class: worker, name: web, replicas: 2}]}
    ` + variables + "\n",
	}
}

const (
	addConstantImage = "{op: add, path: /spec/template/spec/customImage, value: a}"
	addImage         = "{op: add, path: /spec/template/spec/customImage, valueFrom: {variable: image}}"
	addRenderedImage = "{op: add, path: /spec/template/spec/customImage, valueFrom: {template: '{{ lower .image }}'}}"
	addClusterLabel  = "{op: add, path: /spec/template/spec/customImage, valueFrom: {template: '{{ lower .builtin.cluster.metadata.labels.a }}'}}"
	replaceImage     = "{op: replace, path: /spec/template/spec/customImage, valueFrom: {variable: image}}"
	addBelowOmitted  = "{op: add, path: /spec/template/spec/disk/image, valueFrom: {variable: image}}"
)

func TestFailingPatches(t *testing.T) {
	const refused, unknown = "plane=refused web=refused", "plane=unknown web=unknown"
	for name, test := range map[string]struct {
		before, after patchedTopology
		want          string
	}{
		"the Cluster drops the variable": {
			before: patchedTopology{operation: addImage, image: "a"}, after: patchedTopology{operation: addImage}, want: refused,
		},
		"the class begins to read an unset variable": {
			before: patchedTopology{operation: addConstantImage}, after: patchedTopology{operation: addRenderedImage}, want: refused,
		},
		"the base lacks the variable too": {
			before: patchedTopology{operation: addImage}, after: patchedTopology{operation: addRenderedImage}, want: unknown,
		},
		"the stored Cluster may keep a dropped default": {
			before: patchedTopology{operation: addImage, imageDefault: "a"}, after: patchedTopology{operation: addImage}, want: unknown,
		},
		"the stored Cluster may have more labels": {
			before: patchedTopology{operation: addConstantImage}, after: patchedTopology{operation: addClusterLabel}, want: unknown,
		},
		"an omitted field is replaced by another value": {
			before: patchedTopology{operation: replaceImage, image: "a"}, after: patchedTopology{operation: replaceImage, image: "b"}, want: "plane=no web=yes",
		},
		"another value is added below an omitted field": {
			before: patchedTopology{operation: addBelowOmitted, image: "a"}, after: patchedTopology{operation: addBelowOmitted, image: "b"}, want: "plane=no web=yes",
		},
		"only the change needs the omitted field": {
			before: patchedTopology{operation: addImage, image: "a"}, after: patchedTopology{operation: replaceImage, image: "a"}, want: unknown,
		},
		"only the base needs the omitted field": {
			before: patchedTopology{operation: replaceImage, image: "a"}, after: patchedTopology{operation: addImage, image: "a"}, want: unknown,
		},
	} {
		t.Run(name, func(t *testing.T) {
			before, after := test.before.manifests(), test.after.manifests()
			pools, _ := evaluate(t, after, before)
			assert.Equal(t, test.want, verdicts(pools))
			assert.Equal(t, test.want == refused, findingsOf(t, "admission/generated-refused", after, before) != "")
		})
	}
}

func TestNewClusterWithADoubtfulPatchIsNotEvaluated(t *testing.T) {
	pools, result := evaluate(t, patchedTopology{operation: replaceImage, image: "a"}.manifests(), nil)
	assert.Equal(t, "plane=no web=no", verdicts(pools))
	if assert.Len(t, result.NotEvaluated, 1) {
		assert.Equal(t, "topology", result.NotEvaluated[0].ID)
	}
}
