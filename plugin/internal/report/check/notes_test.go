package check_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func note(id string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: id, Rules: []string{"pin/ceiling"}, Object: reporttest.Object("Cluster", "prod", "shop"),
		Because: "it lacks " + id + ", so it is open", How: "add " + id + ", or do without",
	}
}

func withNotes(rolls rollout.Answer, notes ...model.NotEvaluated) *check.Check {
	var result evaluate.Result
	result.Rollouts = []rollout.Rollout{reporttest.Pool("web", rolls)}
	result.NotEvaluated = notes

	d := check.Of("", &result)
	d.Seal()
	return d
}

func TestRoutineNotesTakeOneLine(t *testing.T) {
	d := withNotes(rollout.Yes, note("persisted-is-live"), note("cluster-stability"))

	text := d.Text(display.Style{})
	assert.Contains(t, text, "\n\nNot evaluated\n  2 checks need the cluster: use --base live to read the cluster, or use -o wide to list the checks\n")
	assert.NotContains(t, text, "it lacks")

	for _, style := range []display.Style{{Wide: true}, {Complete: true}} {
		assert.Equal(t, 2, strings.Count(d.Text(style), "it lacks"), "%+v", style)
	}
}

func TestLiveBaseIsAdvisedOnlyForManifests(t *testing.T) {
	text := withNotes(rollout.Yes, note("cluster-stability")).Text(display.Style{})

	assert.Contains(t, text, "1 check needs further input, because it lacks")
	assert.NotContains(t, text, "--base live")
}

func TestNotesThatAreNeverFolded(t *testing.T) {
	invalid := note("persisted-is-live")
	invalid.InvalidBase = true
	refused := note("cluster-stability")
	refused.Rules = nil
	requested := note("release-version")
	requested.Rules = []string{"nodepool/downgrade-leftovers"}
	deciding := note("release-version")
	deciding.Object = reporttest.Object("NodePool", "prod", "gpu")

	for name, n := range map[string]model.NotEvaluated{
		"an id without a description": note("new"),
		"an assumption":               note("class-assumed"),
		"an invalid base":             invalid,
		"a refused read":              refused,
		"a requested check":           requested,
		"an unknown NodePool":         deciding,
	} {
		d := withNotes(rollout.Yes, n)
		d.NodePools = []predict.Change{{Namespace: "prod", Name: "gpu", Rolls: nodepool.Unknown}}

		assert.Contains(t, d.Text(display.Style{}), n.Because, name)
		assert.Empty(t, check.BriefNotes(d, display.Style{}).Folded(), name)
	}
}

func TestNoteBehindTheVerdictSaysHowToSupplyTheInput(t *testing.T) {
	for id, rolls := range map[string]rollout.Answer{"cluster-class": rollout.Unknown, "feature-gate-state": rollout.Unknown, "empty-input": rollout.No} {
		n := note(id)
		d := withNotes(rolls, n)
		if id == "empty-input" {
			n.Object = nil
			d = withNotes(rolls)

			record := coverage.Record{{Check: coverage.Rollouts, Result: coverage.Result{Gaps: coverage.NewGaps(coverage.Whole, n)}}}
			d.AddCoverage(record)
		}
		text := d.Text(display.Style{})

		assert.Equal(t, 1, strings.Count(text, n.How), text)
		_, next, _ := strings.Cut(text, "\nNext\n")
		assert.Equal(t, n.Object != nil, strings.Contains(next, n.How), text)
	}
}

func TestUnitWithAnOutdatedApprovalIsToldInFullOnce(t *testing.T) {
	d := unrenderedCharts(true, "dns")
	d.Result.Findings[0].Message += " (its approval is for another change)"
	text := d.Text(display.Style{})

	assert.Equal(t, 1, strings.Count(text, "dns has a remote chart"), text)
}
