package explain_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

func TestTerminalHasOneRowForEachPool(t *testing.T) {
	for _, doc := range []*explain.Explain{demo(t), demo(t, "cluster/shop"), manifests(t)} {
		for width := 60; width <= 220; width += 7 {
			table, _, _ := strings.Cut(doc.Text(display.Style{Width: width}), "\n\n")
			isCause := func(line string) bool { return strings.HasPrefix(line, "  ") }
			lines := slices.DeleteFunc(strings.Split(table, "\n"), isCause)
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

func TestCauseOfAStuckPoolIsNotCut(t *testing.T) {
	doc := demo(t, "drained", "signage")
	for _, width := range []int{60, 80, 100, 400} {
		table := doc.Text(display.Style{Width: width})
		assert.Contains(t, table, "SECRETS")
		assert.Contains(t, strings.Join(strings.Fields(table), " "), "the disk is full")
		assert.NotContains(t, table, "...")
	}
	assert.NotContains(t, doc.Text(display.Style{Width: 80, Wide: true}), "...")
	assert.NotContains(t, doc.Text(display.Style{}), "\n ", "a pipe gets one line for each pool")
}
