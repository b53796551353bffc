package flowchart

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// everyWorld gives each input every value that can make a difference.
func everyWorld(visit func(nodepool.World)) {
	for _, g := range []nodepool.Generation{nodepool.GenerationA, nodepool.GenerationC} {
		for _, d := range []string{"", "h", "d"} {
			for _, c := range []string{"", "h", "d", "c"} {
				for _, dv := range []string{"", "v", "x"} {
					for _, s := range []string{"", "v", "x"} {
						for _, in := range []string{"", "r", "x"} {
							for _, baseline := range []string{"", "w", "x"} {
								visit(nodepool.World{
									Generation: g, CurrentHash: "h", DeployedHash: d, CompletedHash: c, RequestedVersion: "v", DeployedVersion: dv, CompletedVersion: s, RolloutHash: "r", Target: in, InProgress: in,
									RequestedConfigHash: "w", Baseline: baseline, CompletedKey: c != "", Workload: d != "",
								})
							}
						}
					}
				}
			}
		}
	}
}

// TestChartsAreTheStateMachine walks what the state machine does through the
// charts: each question, answer and state must be drawn, and nothing else.
func TestChartsAreTheStateMachine(t *testing.T) {
	reached := map[string]*visits{deferringFlow.name: {map[string]int{}, map[edge]int{}}, immediateFlow.name: {map[string]int{}, map[edge]int{}}}
	everyWorld(func(w nodepool.World) {
		d := nodepool.Decide(w)
		chart, other := deferringFlow, immediateFlow
		if w.Generation == nodepool.GenerationA {
			chart, other = other, chart
		}
		route := nodepool.Route{Path: d.Path, State: d.State}
		one := &visits{map[string]int{}, map[edge]int{}}
		require.Equal(t, d.State, chart.walk(route, one).state, "%v", w)
		require.Nil(t, other.visitRoutes([]nodepool.Route{route}))
		for _, asked := range d.Path {
			found := false
			for _, n := range chart.nodes {
				found = found || (n.question == asked.Question && one.edges[edge{n.id, asked.Yes}] == 1)
			}
			require.True(t, found, "%s is not marked in %v", asked.Question, w)
		}
		reached[chart.name].merge(one)
	})
	for _, f := range []flow{deferringFlow, immediateFlow} {
		for _, n := range f.nodes {
			assert.Positive(t, reached[f.name].nodes[n.id], "nothing leads to %s", n.id)
			if n.question != "" {
				assert.Positive(t, reached[f.name].edges[edge{n.id, true}], n.id)
				assert.Positive(t, reached[f.name].edges[edge{n.id, false}], n.id)
				assert.NotEmpty(t, QuestionText[n.question])
			} else {
				assert.NotEmpty(t, payloadActionText[n.state])
			}
		}
	}
}

func TestBoxesDoNotTouch(t *testing.T) {
	for _, f := range []flow{deferringFlow, immediateFlow} {
		d := draw(f)
		for i, a := range d.Boxes {
			assert.GreaterOrEqual(t, a.X, 0, a.ID)
			assert.GreaterOrEqual(t, a.Y, 0, a.ID)
			for _, line := range a.Lines {
				assert.Less(t, line.Y, a.Y+a.Height, "%s runs out of its box", line.Text)
				assert.LessOrEqual(t, len(line.Text), charsPerLine+2, line.Text)
			}
			for _, b := range d.Boxes[i+1:] {
				apart := a.X+a.Width < b.X || b.X+b.Width < a.X || a.Y+a.Height < b.Y || b.Y+b.Height < a.Y
				assert.True(t, apart, "%s and %s", a.ID, b.ID)
			}
		}
	}
}
