package compare

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestDependsOn(t *testing.T) {
	apart := builtinUsage{forbidsSharing: true, writesName: true}
	for text, want := range map[string]builtinUsage{
		`template: "{{ if .builtin.controlPlane.version }}name: a, replicas: 1{{ end }}"`: {},
		`template: "{{ range .files }}{{ . }}{{ end }}"`:                                  {},
		`value: {template: "{{ toJson . }}"}`:                                             {},
		`template: "{{ .builtin.cluster.name }}"`:                                         {writesName: true},
		`variable: builtin.cluster.namespace`:                                             {writesName: true, readsNamespace: true},
		`template: "{{ if .builtin.machineDeployment.replicas }}b{{ end }}"`:              {readsReplicas: true},
		`template: "{{ .builtin.cluster.name | upper }}"`:                                 apart,
		`enabledIf: "{{ .builtin.cluster.name }}"`:                                        apart,
		`variable: builtin.machinePool.metadata.labels`:                                   apart,
		`variable: builtin.cluster.addedNextYear`:                                         apart,
		`template: "{{ with .a }}{{ end }}{{ toJson . }}"`:                                {true, true, true, true},
	} {
		var doc yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(text), &doc))
		assert.Equal(t, want, builtinUsageOf(model.NewValue(doc.Content[0])), text)
	}
}
