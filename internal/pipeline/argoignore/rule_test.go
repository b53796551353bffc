package argoignore

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestSelects(t *testing.T) {
	cluster := model.Reference{GroupKind: model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Cluster"}, Namespace: "prod", Name: "shop"}
	for _, tc := range []struct {
		name string
		rule Rule
		want bool
	}{
		{name: "every field", rule: Rule{Group: "cluster.x-k8s.io", Kind: "Cluster", Namespace: "prod", Name: "shop"}, want: true},
		{name: "patterns", rule: Rule{Group: "*.io", Kind: "{Cluster,NodePool}"}, want: true},
		{name: "an empty group is the core group", rule: Rule{Kind: "Cluster"}},
		{name: "a name is no pattern", rule: Rule{Group: "*", Kind: "*", Name: "*"}},
		{name: "another namespace", rule: Rule{Group: "*", Kind: "*", Namespace: "test"}},
		{name: "a caret does not negate", rule: Rule{Group: "*", Kind: "[^N]luster"}},
		{name: "a malformed pattern", rule: Rule{Group: "*", Kind: "Cluster{"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			assert.Equal(t, tc.want, tc.rule.Selects(cluster))
		})
	}
}
