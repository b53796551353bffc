package arrival

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestEditsThatMayFreeAPoolOfATopology(t *testing.T) {
	web := &Pool{Definition: model.Reference{GroupKind: model.ClusterKind}, Kind: "MachineDeployment", Entry: "web"}
	entry := func(name, fields string) string {
		return "workers: {machineDeployments: [{name: " + name + ", " + fields + "}]}"
	}
	const variable = "variables: [{name: a, value: 1}]"

	for name, c := range map[string]struct {
		old, new       string
		followed, want bool
	}{
		"its own entry":                      {old: entry("web", ""), new: entry("web", "minReadySeconds: 0"), followed: true, want: true},
		"another entry":                      {old: entry("gpu", ""), new: entry("gpu", "minReadySeconds: 0")},
		"a label":                            {old: entry("web", ""), new: entry("web", "metadata: {labels: {team: a}}")},
		"a variable":                         {new: variable, want: true},
		"a variable that rolls another pool": {new: variable, followed: true},
	} {
		e := &edit{ref: web.Definition}
		e.fields = changedFields(object(t, "spec: {topology: {"+c.old+"}}"), object(t, "spec: {topology: {"+c.new+"}}"))
		assert.NotEmpty(t, e.fields, name)
		assert.Equal(t, c.want, e.mayUnblock(web, c.followed), name)
	}
}

func TestLabelsOfNodesFreeNoPool(t *testing.T) {
	for spec, want := range map[string]bool{
		"nodeLabels: {team: a}": false,
		"template: {metadata: {labels: {node.cluster.x-k8s.io/team: a}}}":    false,
		"template: {metadata: {labels: {cluster.x-k8s.io/cluster-name: a}}}": true,
	} {
		e := &edit{fields: changedFields(object(t, "spec: {}"), object(t, "spec: {"+spec+"}"))}
		assert.NotEmpty(t, e.fields, spec)
		assert.Equal(t, want, e.mayUnblock(&Pool{}, false), spec)
	}
}
