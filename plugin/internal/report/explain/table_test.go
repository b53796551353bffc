package explain_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

func TestTerminalHasOneRowForEachPool(t *testing.T) {
	for _, doc := range []*explain.Explain{demo(t), demo(t, "cluster/shop"), manifests(t)} {
		for width := 60; width <= 220; width += 7 {
			table, _, _ := strings.Cut(doc.Text(display.Style{Width: width}), "\n\n")
			isCause := func(line string) bool { return strings.HasPrefix(line, "  ") }
			lines := slices.DeleteFunc(strings.Split(table, "\n"), isCause)
			require.Len(t, lines, 1+doc.Count(), table)

			for i, pool := range explain.Views(doc) {
				assert.Contains(t, lines[i+1], pool.Name+" ")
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

func TestTerminalDropsColumnsInOrder(t *testing.T) {
	doc := demo(t, "cluster/shop")
	for width, want := range map[int]string{
		160: "NAMESPACE NAME CLUSTER HEALTH UP-TO-DATE READY SINCE CAUSE",
		120: "NAMESPACE NAME HEALTH UP-TO-DATE READY SINCE CAUSE",
		100: "NAME HEALTH UP-TO-DATE READY SINCE CAUSE",
		80:  "NAME HEALTH UP-TO-DATE READY CAUSE",
		70:  "NAMESPACE NAME HEALTH UP-TO-DATE READY SINCE",
		45:  "NAME HEALTH UP-TO-DATE",
		40:  "NAME HEALTH",
	} {
		header, _, _ := strings.Cut(doc.Text(display.Style{Width: width}), "\n")
		assert.Equal(t, strings.Fields(want), strings.Fields(header), "%d columns", width)
	}
	assert.Contains(t, doc.Text(display.Style{Width: 40}), "Stuck\n  3/4 up to date\n  budget prod/basket blocks a drain\n")
	assert.Contains(t, demo(t).Text(display.Style{Width: 40}), "NAMESPACE", "the pools differ in it")
}

func TestTerminalTableEndsWithAllFindings(t *testing.T) {
	doc := demo(t, "kcp/pay-cp", "mp/pay-burst")
	doc.ClusterPools[0].Findings = []model.Finding{
		{Rule: "rollout/example", Severity: model.Error},
		{Rule: "rollout/accepted", Severity: model.Error, Suppressed: &model.Suppression{}},
	}
	doc.Add(model.Finding{Rule: "config/example", Severity: model.Warning, Message: "it is about the run"})
	doc.Seal()

	text := doc.Text(display.Style{Width: 50})
	assert.Regexp(t, `kcp/pay-cp .*\n  error rollout/example\n`, text)
	assert.Contains(t, strings.Join(strings.Fields(text), " "),
		"it is about the run 2 pools: 2 Healthy. Findings: 1 error (rollout/example), 1 warning (config/example), 1 suppressed.")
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

func TestEachNoteHasItsOwnParagraph(t *testing.T) {
	doc := demo(t, "md/shop-web", "kcp/pay-cp")
	doc.ClusterPools[0].Health().Assessment.Notes = []string{"it lacks a host: kubectl get hosts", "it is old", "it is slow", "it is large"}
	doc.Seal()

	assert.Contains(t, doc.Text(display.Style{}), "\n\nNote: it lacks a host: kubectl get hosts\n\nNote: it is old.\n\nNote: it is slow.\n\n")
	assert.Contains(t, doc.Text(display.Style{Limit: 2}), "\n\nNote: it is old.\n\nNot shown: 2 more notes (--limit 0 lists all).\n")
}
