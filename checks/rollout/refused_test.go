package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestTemplateOfTheControlPlaneCannotChange(t *testing.T) {
	edited := strings.Replace(sample.Classes, "kubeadmConfigSpec: {format: cloud-config}", "kubeadmConfigSpec: {format: cloud-config, preKubeadmCommands: [login hunter2]}", 1)
	edited = strings.Replace(edited, "node:1", "node:2", 1)
	list, said := messages(t, strings.Split(edited, "---\n"), append(strings.Split(sample.Classes, "---\n"), sample.Cluster{}.YAML()))
	require.Len(t, list, 3)
	assert.Equal(t, Refused, list[0].Rolls, "its template stays")
	assert.Equal(t, Yes, list[1].Rolls, "other templates are another object")
	assert.Contains(t, said, "admission/refused KubeadmControlPlaneTemplate spec.template.spec: ")
	assert.Contains(t, said, "immutable")
	assert.NotContains(t, said, "hunter2", "the webhook quotes both sides")
}

func TestObjectsWithoutMachinesOfTheirOwnAreAdmittedToo(t *testing.T) {
	object := func(kind, name, more string) string {
		return "apiVersion: cluster.x-k8s.io/v1beta2\nkind: " + kind + "\nmetadata: {name: a, namespace: default}\nspec: {clusterName: " + name + ", " + more + "}\n"
	}
	for kind, more := range map[string]string{
		"Machine":            "bootstrap: {dataSecretName: a}",
		"MachineHealthCheck": "selector: {matchLabels: {a: b}}",
	} {
		_, said := messages(t, []string{object(kind, "b", more)}, []string{object(kind, "a", more)})
		assert.Contains(t, said, "admission/refused "+kind+" spec.clusterName: ")
		_, said = messages(t, []string{object(kind, "a", more+", x: y")}, []string{object(kind, "a", more)})
		assert.NotContains(t, said, rules.RefusedID)
		_, result := Evaluate(Input{
			New: snapshot(t, object(kind, "b", more)), Base: snapshot(t, object(kind, "a", more)), Now: now, Selects: func(*model.Object) bool { return false },
		})
		assert.Empty(t, result.Findings, "nobody asked about it")
	}
}

func TestWhatNoServerTakes(t *testing.T) {
	for name, changed := range map[string]string{
		"a name with capitals": strings.Replace(sample.Workers{}.YAML(), "name: prod-md-0", "name: Prod_MD", 1),
		"too many digits":      strings.Replace(sample.Workers{}.YAML(), "replicas: 4", "replicas: 99999999999999999999", 1),
		"an own selector":      strings.Replace(sample.Workers{}.YAML(), "selector: {}", "selector: {matchLabels: {a: b}}", 1), // strands no machine
	} {
		_, result := evaluate(t, []string{changed}, []string{sample.Workers{}.YAML()})
		require.Len(t, result.Findings, 1, name)
		assert.Equal(t, "admission/refused", result.Findings[0].Rule, name)
	}
}
