package ci

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

// TestGitHubShowsTheWorst: GitHub takes ten annotations of a level from a step.
func TestGitHubShowsTheWorst(t *testing.T) {
	doc := reporttest.Full()
	for i := range 30 {
		for _, s := range []model.Severity{model.Info, model.Warning, model.Error} {
			doc.Add(model.Finding{Rule: "a/b", Severity: s, Object: reporttest.Object("Cluster", "a", fmt.Sprint(i)), Message: "m"})
		}
	}
	doc.Seal()
	out := string(reporttest.Render(t, GitHub, doc, reporttest.Context()))
	for _, level := range []string{"error", "warning", "notice"} {
		assert.Equal(t, githubLimit, strings.Count("\n"+out, "\n::"+level+" "), level)
	}
	assert.True(t, strings.HasPrefix(out, "::error "))
	assert.Contains(t, out, "title=not evaluated%3A 2 notes::cluster-stability, release-version")
	assert.Contains(t, out, "22 errors, 23 warnings and 23 infos")
}

func TestSARIFShowsTheWorst(t *testing.T) {
	doc := reporttest.Fleet(sarifLimit + 10)
	var log struct {
		Runs []struct {
			Results []struct {
				RuleID, Level string
				Message       struct{ Text string }
			}
		}
	}
	require.NoError(t, json.Unmarshal(reporttest.Render(t, SARIF, doc, reporttest.Context()), &log))
	results := log.Runs[0].Results
	require.Len(t, results, sarifLimit)
	assert.Equal(t, "error", results[0].Level)
	last := results[sarifLimit-1]
	assert.Equal(t, omittedFindingsRule, last.RuleID)
	assert.Equal(t, "warning", last.Level)
	assert.Contains(t, last.Message.Text, "12 more findings are left out")
}
