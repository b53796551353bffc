package check_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestPage(t *testing.T) {
	for name, style := range map[string]display.Style{"blocked-80.txt": {Width: 80, Limit: 5}, "blocked-wide.txt": {Wide: true}} {
		page := reporttest.Blocked().Text(style)
		golden.Equal(t, name, []byte(page))
		reporttest.StatesCausesOnce(t, strings.Join(strings.Fields(page), " "))
	}
}

func TestPageOfManyClusters(t *testing.T) {
	d := reporttest.Blocked()
	for i := range check.ScreenLines {
		d.Rollouts = append(d.Rollouts, reporttest.Pool(fmt.Sprint("web-", i), rollout.Unknown))
		d.Rollouts[len(d.Rollouts)-1].Cluster = fmt.Sprintf("shop-%02d", i)
	}
	d.Seal()
	page := d.Text(display.Style{Limit: 3})
	golden.Equal(t, "many.txt", []byte(page))
	reporttest.StatesCausesOnce(t, page)
}

func TestOnlyASeriesOfNotesIsCut(t *testing.T) {
	d := reporttest.Blocked()
	d.AddNotes([]string{"Web is kept.", "Jobs is kept.", "Batch is kept."})
	d.AddNotes([]string{"A chart was resolved."})
	d.Notes = append(d.Notes, "Downloads were refused.")
	want := []string{"Web is kept.", "And 2 more like these (--limit 0 lists all).", "A chart was resolved.", "Downloads were refused."}
	assert.Equal(t, want, check.OmissionTexts(d, display.Style{Limit: 1}))
	assert.Equal(t, d.Notes, check.OmissionTexts(d, display.Style{}))
}

func TestAPossibleDeletionComesBeforeARollout(t *testing.T) {
	d := reporttest.Blocked()
	moved := reporttest.Pool("moved", rollout.Unknown)
	moved.Cluster, moved.How, moved.Why = "zoo", rollout.Deleted, "it moves to another Kustomization"
	d.Rollouts = append(d.Rollouts, moved)
	d.Seal()

	assert.Regexp(t, "deletes .*; may delete .*; rolls ", d.Verdict())
	assert.Equal(t, "May be deleted: 3 machines in 1 pool", check.VerdictOf(d).Sections(0)[1].Title())
	assert.Regexp(t, "(?s)Cluster prod/zoo.*NodePool clusters/workers.*may delete the machines, and also accept the deletion of machines and the rollout, run", d.Text(display.Style{}))
}

func TestNodePoolsAreGroupedByTheEditedField(t *testing.T) {
	d := reporttest.Blocked()
	workers := d.NodePools[0]
	d.Rollouts, d.NodePools = nil, nil
	for i, field := range []string{"spec.release.image", "spec.config", "spec.release.image"} {
		workers.Name, workers.Field = fmt.Sprint("workers-", i), field
		d.NodePools = append(d.NodePools, workers)
	}
	d.Seal()
	sections := check.VerdictOf(d).Sections(0)
	require.Len(t, sections, 2)
	assert.Len(t, sections[0].Pools, 2)
}

func TestMask(t *testing.T) {
	d := reporttest.Blocked()
	require.NotEmpty(t, d.Verdict())
	d.Mask(strings.NewReplacer("cx33", "${SIZE}", "Deleted", "${WORD}").Replace)
	page := d.Text(display.Style{})
	assert.NotContains(t, page, "cx33")
	assert.Contains(t, page, "cx23 -> ${SIZE}")
	assert.Contains(t, page, "deletes 3 machines", "a secret changes no verdict")
	reporttest.StatesCausesOnce(t, page)
}

func TestBlockedChangeIsToldOnce(t *testing.T) {
	d := reporttest.Blocked()
	d.Rollouts[3].Because[0].Template = "templates/pool.yaml"
	d.Seal()
	page := d.Text(display.Style{Limit: 5})

	assert.Equal(t, 1, strings.Count(page, "rolls 3 machines"))
	assert.Equal(t, 1, strings.Count(page, "rollout-pin approve"))
	assert.Contains(t, page, "templates/pool.yaml)\n    needs an approval [error rollout/not-allowed]\n")
	assert.NotContains(t, page, "error  rollout/not-allowed", "the tags and Next say all that the findings do")
	assert.Equal(t, 1, strings.Count(page, "use two commits"))
	assert.NotRegexp(t, `\([^)\n]*\(`, page)
	assert.NotContains(t, d.SummaryLine(), "machines")
}
