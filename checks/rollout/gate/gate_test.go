package gate

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// A class gives its reason for what it changes itself, and for nothing that a Cluster
// asks for.
func TestReasonOfClass(t *testing.T) {
	const class = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: ClusterClass\nmetadata: {name: general, namespace: classes, annotations: {" + AllowAnnotation + ": new image}}\n"
	const cluster = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: a, namespace: b}\nspec: {topology: {classRef: {name: general, namespace: classes}}}\n"
	side := func(docs ...string) *model.Snapshot {
		b := model.NewBuilder()
		for _, doc := range docs {
			var node yaml.Node
			require.NoError(t, yaml.Unmarshal([]byte(doc), &node))
			b.Add(model.NewObject(&node, model.Origin{}))
		}
		return b.Snapshot()
	}
	for name, v := range map[string]struct {
		new, base *model.Snapshot
		cause     string
		allowed   bool
	}{
		"a patch of the class":             {side(class), side(cluster), "spec.patches[0].definitions", true},
		"a version of the Cluster":         {side(class, cluster), side(cluster), "spec.topology.version", false},
		"a reason that was given long ago": {side(cluster), side(class, cluster), "spec.patches[0].definitions", false},
	} {
		r := rollout.Rollout{Kind: "MachineDeployment", Namespace: "b", Cluster: "a", Pool: "md-0", Rolls: rollout.Yes, Because: []rollout.Cause{{Path: v.cause}}}
		result := Evaluate(&Input{Limits: Limits{NoRollout: true}, Rollouts: []rollout.Rollout{r}, New: v.new, Base: v.base})
		assert.Equal(t, v.allowed, len(result.Findings) == 0, name)
	}
}

// A pool whose size an autoscaler decides may be as large as that may make it.
func TestMachinesOfUnknownNumber(t *testing.T) {
	limit, two := 5, 2
	for most, want := range map[int]int{0: 1, 3: 0, 4: 1} {
		list := []rollout.Rollout{{Kind: "NodePool", Name: "a", Rolls: rollout.Yes, Most: most}, {Kind: "MachineDeployment", Name: "b", Rolls: rollout.Yes, Machines: &two}}
		result := Evaluate(&Input{Limits: Limits{MaxMachines: &limit}, Rollouts: list, New: model.NewBuilder().Snapshot()})
		assert.Len(t, result.Findings, want, "at most %d", most)
		for _, f := range result.Findings {
			assert.Contains(t, f.Fix.Description, map[int]string{0: "set replicas", 4: "split the change"}[most])
			assert.NotContains(t, f.Fix.Description, "record an approval")
		}
	}
}
