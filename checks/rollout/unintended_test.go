package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
)

func answersOf(list []Rollout) []Answer {
	var out []Answer
	for _, r := range list {
		out = append(out, r.Rolls)
	}
	return out
}

func TestPatchesSeeTheSameTemplateNameOnBothSides(t *testing.T) {
	named := strings.Replace(sample.Classes, "{{ .registry }}", "{{ .builtin.machineDeployment.bootstrap.configRef.name | sha256sum }}", 1)
	for engine, class := range map[string]string{
		"fast path":   named,
		"full engine": strings.Replace(named, "      - op: add\n", "      - {op: add, path: /spec/template/metadata, value: {}}\n      - op: add\n", 1),
	} {
		list, _ := evaluate(t, documents(sample.Cluster{Replicas: 5}.YAML()+"---\n"+class), documents(sample.Cluster{}.YAML()+"---\n"+class))
		assert.Equal(t, []Answer{No, No, No}, answersOf(list), engine)
	}
}

func TestGeneratedInfrastructureClusterIsAdmitted(t *testing.T) {
	class := strings.ReplaceAll(sample.Classes, "DockerClusterTemplate", "AWSClusterTemplate")
	class = strings.Replace(class, "  patches:\n", `  patches:
  - name: region
    definitions:
    - selector: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, matchResources: {infrastructureCluster: true}}
      jsonPatches: [{op: add, path: /spec/template/spec/region, valueFrom: {variable: registry}}]
`, 1)
	_, said := messages(t, documents(sample.Cluster{Registry: "b"}.YAML()+"---\n"+class), documents(sample.Cluster{Registry: "a"}.YAML()+"---\n"+class))
	assert.Contains(t, said, "spec.region: field is immutable (AWSCluster)")
}
