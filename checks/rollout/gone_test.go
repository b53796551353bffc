package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A class that is used cannot be deleted; without its template nobody knows what an
// object becomes.
func TestRemovedWhileUsed(t *testing.T) {
	const class = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: ClusterClass\nmetadata: {name: general, namespace: default}\nspec: {}\n"
	const user = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: a, namespace: default}\nspec: {topology: {classRef: {name: general}, version: v1.32.1}}\n"
	for name, v := range map[string]struct {
		stays, goes string
		refused     int
		rolls       Answer
	}{
		"a class":            {user, class, 1, No},
		"a class of nobody":  {sample.Workers{}.YAML(), class, 0, No},
		"a class of others":  {strings.Replace(user, "name: general", "name: other", 1), class, 0, No},
		"a template":         {sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "a"), 0, Unknown},
		"a template, unused": {sample.Workers{}.YAML(), sample.MachineTemplate("other", "a"), 0, No},
	} {
		changed, base := snapshot(t, v.stays), snapshot(t, v.stays, v.goes)
		list, result := Evaluate(Input{New: changed, Base: base, Whole: true, Gone: gone(changed, base), Now: now, Selects: func(*model.Object) bool { return true }})
		require.NotEmpty(t, list, name)
		assert.Len(t, result.Findings, v.refused, name)
		assert.Equal(t, v.rolls, list[0].Rolls, name)
	}
}

func TestTemplateOfAClassTakenAway(t *testing.T) {
	all := append(documents(sample.Classes), sample.Cluster{}.YAML())
	kept := lists.Filter(all, func(text string) bool { return !strings.Contains(text, "\nkind: DockerMachineTemplate\n") })
	changed, base := snapshot(t, kept...), snapshot(t, all...)
	list, result := Evaluate(Input{New: changed, Base: base, Whole: true, Gone: gone(changed, base), Now: now, Selects: func(*model.Object) bool { return true }})
	assert.Equal(t, Unknown, list[0].Rolls)
	require.NotEmpty(t, result.NotEvaluated)
	assert.Contains(t, result.NotEvaluated[0].Because, "the input no longer has DockerMachineTemplate general")
}

// gone lists the objects of base that changed lacks.
func gone(changed, base *model.Snapshot) []*model.Object {
	return lists.Filter(base.All(), func(o *model.Object) bool {
		_, stays := changed.Get(o.GroupKind(), o.Namespace, o.Name)
		return !stays
	})
}
