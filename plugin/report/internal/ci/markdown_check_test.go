package ci

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/reporttest"
)

func TestPullRequestComment(t *testing.T) {
	comment := reporttest.Render(t, Markdown, reporttest.Blocked(), reporttest.Context())
	golden.Equal(t, "blocked.md", comment)
	reporttest.StatesCausesOnce(t, string(comment))
}
