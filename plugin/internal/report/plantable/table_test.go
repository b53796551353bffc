package plantable

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
)

func scaledUp(cluster, pool string, to int) poolplan.Row {
	return poolplan.Row{
		Kind: "MachineDeployment", Namespace: "prod", Cluster: cluster, Pool: pool,
		Size:    poolplan.SizeChange{From: &poolplan.Size{Replicas: new(1)}, To: &poolplan.Size{Replicas: &to}, Changes: true},
		Effects: []poolplan.Effect{{Action: poolplan.Stay}},
	}
}

func TestLines(t *testing.T) {
	different := []poolplan.Row{scaledUp("a", "web", 2), scaledUp("b", "web", 3), scaledUp("c", "web", 4)}
	for _, test := range []struct {
		name  string
		plan  []poolplan.Row
		limit int
		want  []string
	}{
		{
			name:  "Clusters with the same pools share a line",
			plan:  []poolplan.Row{scaledUp("a", "db", 2), scaledUp("a", "web", 2), scaledUp("b", "db", 2), scaledUp("b", "web", 2)},
			limit: 5,
			want:  []string{"prod/a, prod/b | db, web | 1 -> 2 each | ? | stay"},
		},
		{
			name:  "a line names no pool that a Cluster lacks",
			plan:  []poolplan.Row{scaledUp("a", "db", 2), scaledUp("b", "web", 2)},
			limit: 5,
			want:  []string{"prod/a | db | 1 -> 2 | ? | stay", "prod/b | web | 1 -> 2 | ? | stay"},
		},
		{
			name:  "pools without room are summed up",
			plan:  different,
			limit: 1,
			want:  []string{"3 Clusters | 3 pools | 3 -> 9 in all | ? | stay"},
		},
		{
			name: "the limit 0 sums up nothing",
			plan: different,
			want: []string{"prod/a | web | 1 -> 2 | ? | stay", "prod/b | web | 1 -> 3 | ? | stay", "prod/c | web | 1 -> 4 | ? | stay"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := lists.Map(Lines(test.plan, test.limit), func(l Line) string { return strings.Join(lists.Map(l.Cells[:], Cell.String), " | ") })
			assert.Equal(t, test.want, got)
		})
	}
}
