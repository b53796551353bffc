package kinds

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestParts(t *testing.T) {
	const (
		a = "{apiGroup: example.com, kind: Rack, name: a}"
		b = "{apiVersion: example.com/v1, kind: Rack, name: b, namespace: other}"
	)
	machine := "{template: {spec: {infrastructureRef: " + a + ", bootstrap: {configRef: " + b + "}}}}"
	for name, c := range map[string]struct {
		kind, spec string
		want       []Role
	}{
		"a Cluster":              {"Cluster", "{infrastructureRef: " + a + ", controlPlaneRef: " + b + "}", []Role{InfrastructureCluster, ControlPlane}},
		"a MachineDeployment":    {"MachineDeployment", machine, []Role{Template, Template}},
		"a MachinePool":          {"MachinePool", machine, []Role{InfrastructurePool, BootstrapConfig}},
		"a control plane":        {"RackControlPlane", "{machineTemplate: {infrastructureRef: " + a + "}, infrastructureRef: " + b + "}", []Role{Template}},
		"a class of v1beta2":     {"ClusterClass", "{controlPlane: {machineInfrastructure: {templateRef: " + a + "}}, workers: {machinePools: [{bootstrap: {templateRef: " + b + "}}]}}", []Role{Template, Template}},
		"a class of v1beta1":     {"ClusterClass", "{infrastructure: {ref: " + a + "}, workers: {machineDeployments: [{template: {infrastructure: {ref: " + b + "}}}]}}", []Role{Template, Template}},
		"a template named twice": {"ClusterClass", "{infrastructure: {ref: " + a + "}, controlPlane: {ref: " + a + "}}", []Role{Template}},
		"a template of planes":   {"RackControlPlaneTemplate", machine, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var node yaml.Node
			text := fmt.Sprintf("{apiVersion: %s/v1beta2, kind: %s, metadata: {name: x, namespace: fleet}, spec: %s}", wellknown.ClusterAPIGroup, c.kind, c.spec)
			require.NoError(t, yaml.Unmarshal([]byte(text), &node))

			parts := Parts(model.NewObject(&node, model.Origin{}))
			require.Len(t, parts, len(c.want))
			for i, part := range parts {
				want := model.Reference{GroupKind: model.GroupKind{Group: "example.com", Kind: "Rack"}, Namespace: "fleet", Name: []string{"a", "b"}[i]}
				assert.Equal(t, want, part.Reference)
				assert.Equal(t, c.want[i], part.Role)
			}
		})
	}
}

func TestPartsKnowsWhereEveryProviderNamesItsTemplate(t *testing.T) {
	for _, path := range provider.TemplateRefs() {
		assert.Contains(t, machineTemplatePaths, path[1:])
	}
}
