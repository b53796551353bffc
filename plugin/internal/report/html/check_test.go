package html

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestPageOfCheck(t *testing.T) {
	page := string(reporttest.Render(t, Write, reporttest.Blocked(), reporttest.Context()))
	body := page[strings.Index(page, "<header"):strings.Index(page, "<footer")]
	golden.Equal(t, "blocked.html", []byte(body))
	reporttest.StatesCausesOnce(t, page)
}

func TestOnlyADeletedClusterIsCalledDeleted(t *testing.T) {
	r := reporttest.Pool("jobs", rollout.Yes)
	r.How = rollout.Deleted
	assert.Equal(t, "1 pool deleted, 1 pool replaced", outcomeText([]rollout.Rollout{r, reporttest.Pool("web", rollout.Yes)}))
	r.Kind = "Cluster"
	assert.Equal(t, "Deleted", outcomeText([]rollout.Rollout{r}))
}
