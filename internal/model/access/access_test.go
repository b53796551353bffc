package access

import (
	"testing"

	"github.com/stretchr/testify/assert"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

func TestAdvice(t *testing.T) {
	nodes := Refusal{Verb: List, Resource: "nodes", IsShipped: true}
	machines := Refusal{Verb: List, Group: "cluster.x-k8s.io", Resource: "machines", IsShipped: true}
	classes := Refusal{Verb: List, Group: "cluster.x-k8s.io", Resource: "clusterclasses", IsShipped: true}
	racks := Refusal{Verb: Get, Group: "example.com", Resource: "racks"}
	for _, test := range []struct {
		name     string
		refusals []Refusal
		want     string
	}{
		{
			"a shipped role permits it",
			[]Refusal{nodes},
			`grant the verb list on nodes with the rule {apiGroups: [""], resources: [nodes], verbs: [list]}, as the current roles in gitops/rbac do`,
		},
		{
			"resources of one group share a rule",
			[]Refusal{machines, classes, machines},
			`grant the verb list on clusterclasses.cluster.x-k8s.io, machines.cluster.x-k8s.io with the rule ` +
				`{apiGroups: ["cluster.x-k8s.io"], resources: [clusterclasses, machines], verbs: [list]}, as the current roles in gitops/rbac do`,
		},
		{
			"no shipped role permits them all",
			[]Refusal{nodes, racks},
			`grant the verb get on racks.example.com and the verb list on nodes with the rules {apiGroups: [""], resources: [nodes], verbs: [list]}, ` +
				`{apiGroups: ["example.com"], resources: [racks], verbs: [get]}; for a preflight Job, repeat preflight init with --overwrite --api-group example.com, and apply its install.yaml`,
		},
		{
			"the flag does not grant list",
			[]Refusal{{Verb: List, Group: "example.com", Resource: "racks"}},
			`grant the verb list on racks.example.com with the rule {apiGroups: ["example.com"], resources: [racks], verbs: [list]}`,
		},
	} {
		t.Run(test.name, func(t *testing.T) { assert.Equal(t, test.want, Advice(test.refusals...)) })
	}
}
