package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
)

func TestRefusedValues(t *testing.T) {
	labelled := func(label string) []string {
		return workersOf("RKE2ConfigTemplate", "v1.33.4+rke2r1", "{agentConfig: {nodeLabels: ["+label+"]}}")
	}
	inTree := func(release string) []string {
		return workersOf("KubeadmConfigTemplate", release, "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: cloud-provider, value: aws}]}}}")
	}
	const role = "node-role.kubernetes.io/edge=true"

	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"a label is added":     {labelled(role), labelled("a=b"), "^error .*reserved label node-role.kubernetes.io/edge"},
		"the base has it too":  {labelled(role + ", a=b"), labelled(role), "^warning"},
		"it is removed":        {labelled("a=b"), labelled(role), "^$"},
		"the provider is gone": {inTree("v1.27.1"), inTree("v1.26.4"), "^error .*--cloud-provider=aws since v1.27"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/refused-value", test.changed, test.base), name)
	}
}

func TestALabelIsNamedAfterItsOwnPool(t *testing.T) {
	class := classPatchingWorkers("name: role",
		`valueFrom: {template: 'joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: node-labels, value: "node-role.kubernetes.io/{{ .builtin.cluster.name }}="}]}}'}`)
	one := sample.Cluster{}.YAML()
	base := documents(strings.Replace(one, "name: prod", "name: east", 1), strings.Replace(one, "name: prod", "name: west", 1), sample.Classes)

	found := ofRule("rollout/refused-value", Input{New: snapshot(t, documents(class)...), Base: snapshot(t, base...)})
	require.Len(t, found, 4)
	for _, f := range found {
		assert.Contains(t, f.Message, "node-role.kubernetes.io/"+f.Object.Name+" ")
	}
}
