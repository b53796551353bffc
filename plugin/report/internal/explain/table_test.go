package explain_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

func TestTerminalHasOneLineForEachPool(t *testing.T) {
	for _, doc := range []*explain.Explain{demo(t), demo(t, "cluster/shop"), manifests(t)} {
		for width := 60; width <= 220; width += 7 {
			table, _, _ := strings.Cut(doc.Text(display.Style{Width: width}), "\n\n")
			lines := strings.Split(table, "\n")
			require.Len(t, lines, 1+doc.Count(), table)

			for i, pool := range explain.Views(doc) {
				assert.Equal(t, pool.Namespace, strings.Fields(lines[i+1])[0])
				assert.LessOrEqual(t, len([]rune(lines[i+1])), width, lines[i+1])
			}
		}
	}
}

func TestTableSaysWhatTheSecretStatesAgreeOn(t *testing.T) {
	doc := demo(t, "batch", "mystery")
	for _, p := range doc.Pools {
		if p.Name == "batch" {
			p.State = nodepool.Undetermined
			p.Candidates = append(p.Candidates, nodepool.ContinuedRollout)
		}
	}

	table := doc.Text(display.Style{Width: 200})
	assert.Regexp(t, `batch .* NewRollout\* `, table)
	assert.Regexp(t, `mystery .* unknown`, table)

	var states []string
	for _, v := range explain.Views(doc) {
		states = append(states, v.BriefState())
	}
	assert.ElementsMatch(t, []string{"NewRollout or ContinuedRollout", "unknown"}, states)
}

func TestCauseIsCutOnlyToTheTerminal(t *testing.T) {
	doc := demo(t, "drained", "signage")
	assert.Contains(t, doc.Text(display.Style{Width: 80}), "...")
	assert.NotContains(t, doc.Text(display.Style{Width: 400}), "...")
	assert.NotContains(t, doc.Text(display.Style{Width: 80, Wide: true}), "...")
}
