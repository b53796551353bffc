package rollout

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Each Cluster gets the same answer beside others that are almost the same.
func TestCreatedTogether(t *testing.T) {
	const surge = `
  - name: by name
    definitions:
    - selector: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, matchResources: {controlPlane: true}}
      jsonPatches:
      - op: add
        path: /spec/template/spec/rollout
        valueFrom: {template: '{strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: {{ if eq CLUSTER "zero" }}5{{ else }}1{{ end }} }}}'}
`
	plain := sample.Cluster{}.YAML()
	var clusters []string
	refused := map[string]bool{}
	for name, change := range map[string][]string{
		"one": nil, "two": nil, "zero": nil, "three": {"name: md-0", "name: md-5"},
		"even":                     {"      replicas: 3\n    variables", "      replicas: 4\n    variables"},
		"number":                   {"value: docker.io", "value: 5"},
		"version":                  {"v1.32.1", "latest"},
		"again":                    {"v1.32.1", "latest"},
		"twice":                    {"name: md-1", "name: md-0"},
		"network":                  {"spec:\n", "spec:\n  clusterNetwork: {pods: {cidrBlocks: [10.0.0.0/16]}}\n"},
		"other":                    {"spec:\n", "spec:\n  clusterNetwork: {pods: {cidrBlocks: [10.1.0.0/16]}}\n"},
		"range":                    {"spec:\n", "spec:\n  clusterNetwork: {pods: {cidrBlocks: [10.1.0.0/99]}}\n"},
		"unstable":                 {"namespace: default\n", "namespace: default\n  annotations: {topology.cluster.x-k8s.io/upgrade-concurrency: many}\n"},
		strings.Repeat("long", 16): nil,
	} {
		clusters = append(clusters, strings.NewReplacer(append([]string{"name: prod", "name: " + name}, change...)...).Replace(plain))
		refused[name] = refused[name] || change != nil && !slices.Contains([]string{"three", "network", "other"}, name) || len(name) == 64
	}
	for _, by := range []string{"", ".builtin.cluster.name", "(index . \"builtin\").cluster.name", "$.builtin.cluster.name"} {
		class := documents(sample.Classes)
		if refused["zero"] = by != ""; by != "" {
			class[0] += strings.Replace(surge[1:], "CLUSTER", by, 1)
		}
		together, all := evaluate(t, append(slices.Clone(clusters), class...), nil)
		var alone []Rollout
		var findings []model.Finding
		for _, c := range clusters {
			list, result := evaluate(t, append([]string{c}, class...), nil)
			alone, findings = append(alone, list...), append(findings, result.Findings...)
			assert.Equal(t, refused[list[0].Cluster], list[0].Rolls == Refused || len(result.Findings) > 0, list[0].Cluster)
		}
		assert.ElementsMatch(t, alone, together)
		assert.Len(t, all.Findings, len(findings))
	}
}
