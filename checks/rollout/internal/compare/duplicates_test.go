package compare

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func snapshot(t *testing.T, streams ...string) *model.Snapshot {
	t.Helper()
	b := model.NewBuilder()
	for doc := range strings.SplitSeq(strings.Join(streams, "---\n"), "---\n") {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(doc), &node), doc)
		b.Add(model.NewObject(&node, model.Origin{File: "f.yaml"}))
	}
	return b.Snapshot()
}

func TestClustersThatDifferInTheirNamesAreJudgedOnce(t *testing.T) {
	base := []string{sample.Classes}
	for i := range 3 {
		base = append(base, strings.Replace(sample.Cluster{}.YAML(), "name: prod", fmt.Sprintf("name: c%d", i), 1))
	}
	changed := strings.Replace(sample.Classes, "/node:1", "/node:2", 1)

	m := newAssessment(Input{New: snapshot(t, changed), Base: snapshot(t, base...), Selects: func(*model.Object) bool { return true }})

	require.Len(t, m.topologies, 3)
	for _, c := range m.topologies[1:] {
		assert.Same(t, m.topologies[0], c.representative)
	}
}
