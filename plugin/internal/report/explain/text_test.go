package explain_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	sample "github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// demo explains the sample of --demo, or the pools of it that are named.
func demo(t *testing.T, names ...string) *explain.Explain {
	t.Helper()
	now, err := time.Parse(time.RFC3339, sample.Time)
	require.NoError(t, err)
	answer, err := explainrun.Run(t.Context(), explainrun.Request{Demo: true, Now: now, Selection: explainrun.Selection{Args: names}})
	require.NoError(t, err)
	answer.Report.Seal()
	return answer.Report
}

// manifests explains testdata/manifests.yaml.
func manifests(t *testing.T) *explain.Explain {
	t.Helper()
	s, err := source.Load(t.Context(), source.Options{Filenames: []string{"testdata/manifests.yaml"}})
	require.NoError(t, err)
	doc := &explain.Explain{Pools: nodepool.NewFleet(s, nodepool.Parameters{}).Pools(), ClusterPools: pools.Find(pools.Input{Snapshot: s, Claimed: func(*model.Object) bool { return false }})}
	for _, p := range doc.Pools {
		hazards.Explain(p)
	}
	for _, p := range doc.ClusterPools {
		p.Explain()
	}
	doc.Seal()
	return doc
}

func assertPage(t *testing.T, name string, doc *explain.Explain, style display.Style) {
	t.Helper()
	text := doc.Text(style)
	golden.Equal(t, name+".txt", []byte(text))
	if style.Width == 0 || style.Color {
		return
	}
	for _, line := range strings.Split(text, "\n") {
		if len([]rune(line)) > style.Width && !strings.Contains(line, "kubectl ") { // Words and commands are not broken.
			assert.Less(t, len(strings.Fields(line)), 3, "%s: line is too wide: %s", name, line)
		}
	}
}

func TestPagesAndTables(t *testing.T) {
	for _, c := range []struct {
		name  string
		pools string
		style display.Style
	}{
		{"fleet", "", display.Style{}},
		{"fleet-80", "", display.Style{Width: 80}},
		{"fleet-120", "", display.Style{Width: 120}},
		{"shop-120", "cluster/shop", display.Style{Width: 120}},
		{"fleet-wide", "", display.Style{Wide: true}},
		{"drained-80", "drained", display.Style{Width: 80}},
		{"drained-160-color", "drained", display.Style{Width: 160, Color: true}},
		{"drained-wide", "drained", display.Style{Wide: true}},
		{"shop-web-wide", "md/shop-web", display.Style{Wide: true}},
		{"infra-80", "infra", display.Style{Width: 80}},
		{"mystery-80", "mystery", display.Style{Width: 80}},
		{"frozen-80", "frozen", display.Style{Width: 80}},
		{"retired-80", "retired", display.Style{Width: 80}},
		{"shop-80", "cluster/shop", display.Style{Width: 80}},
		{"shop-web-80", "md/shop-web", display.Style{Width: 80}},
	} {
		assertPage(t, c.name, demo(t, strings.Fields(c.pools)...), c.style)
	}
}

func TestManifests(t *testing.T) {
	doc := manifests(t)
	for _, chart := range []string{"dns", "logs", "mesh"} {
		doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, model.NotEvaluated{ID: "unreadable-file", Because: "the chart of " + chart + " is remote"})
	}
	assertPage(t, "manifests-80", doc, display.Style{Width: 80})
	assert.Contains(t, doc.Text(display.Style{Wide: true}), "the chart of mesh is remote")
	assert.Contains(t, doc.Text(display.Style{Complete: true}), "the chart of mesh is remote")
	assertPage(t, "manifests-50", doc, display.Style{Width: 50})

	doc = manifests(t)
	doc.ClusterPools = nil
	assertPage(t, "manifest-nodepool-80", doc, display.Style{Width: 80})
}

func TestPageQuotesTheCauseOnce(t *testing.T) {
	for name, message := range map[string]string{"signage": "the disk is full", "drained": "cannot evict pod", "retired": "cannot evict pod", "md/shop-web": "cannot evict pod"} {
		text := demo(t, name).Text(display.Style{})
		assert.Equal(t, 1, strings.Count(text, message), text)
	}
}

func TestPageNamesTheMachineWhoseUpdateInPlaceFailed(t *testing.T) {
	doc, colored := demo(t, "signage"), display.Style{Color: true}
	assert.Regexp(t, `AGE\n  signage-b +signage-b +update failed .*\n  2 more +running\n`, doc.Text(display.Style{}))
	assert.Contains(t, doc.Text(colored), colored.Red("update failed"))
}

func TestColumnsWithoutHeadersKeepTheirOrder(t *testing.T) {
	doc := demo(t, "kcp/pay-cp")
	doc.NoHeaders = true
	cells := func(style display.Style) []string {
		return regexp.MustCompile(` {2,}`).Split(strings.TrimSpace(doc.Text(style)), -1)
	}
	first := []string{"apps", "pay-cp", "pay", "Settled", "v1.32.1", "complete"}
	assert.Equal(t, append(first, "-", "-", "Healthy", "-"), cells(display.Style{}))
	assert.Equal(t, cells(display.Style{}), cells(display.Style{Width: 40}), "a terminal drops none")
	assert.Equal(t, append(first, "-", "-", "Replace", "-", "Healthy", "-"), cells(display.Style{Wide: true}))
}

func TestPipedColumnsKeepTheirPositions(t *testing.T) {
	titles := func(doc *explain.Explain, style display.Style) string {
		first, _, _ := strings.Cut(doc.Text(style), "\n")
		return strings.Join(strings.Fields(first), " ")
	}
	const released = "NAMESPACE KIND NAME CLUSTER HEALTH STATE PAYLOAD ROLLOUT ISSUES WORST "
	assert.Equal(t, released+"CAUSE", titles(demo(t), display.Style{}))
	assert.Equal(t, released+"VERSION OPERATOR PLATFORM UPGRADE CANDIDATES CAUSE", titles(demo(t), display.Style{Wide: true}))
	assert.Equal(t, released+"CAUSE SIZE SOURCE", titles(manifests(t), display.Style{}))
}

func TestTerminalShowsWhyAHealthyPoolFailsTheRun(t *testing.T) {
	doc := demo(t, "kcp/pay-cp", "mp/pay-burst")
	doc.ClusterPools[0].Findings = []model.Finding{{Rule: "rollout/example", Severity: model.Error}}
	assert.Regexp(t, `kcp/pay-cp .* Healthy .* error rollout/example\n`, doc.Text(display.Style{Width: 120}))
}

func TestRowsPrintAsTheirPools(t *testing.T) {
	whole := demo(t)
	maker := explain.RowMaker{Rows: make(explain.Rows, whole.Count()), Reasons: true}
	for i, p := range whole.Pools {
		maker.NodePool(i, p)
	}
	for i, p := range whole.ClusterPools {
		maker.ClusterPool(len(whole.Pools)+i, p)
	}
	rows := &explain.Explain{Rows: maker.Rows}
	rows.Seal()
	for _, style := range []display.Style{{}, {Width: 80}, {Wide: true}} {
		assert.Equal(t, whole.Text(style), rows.Text(style))
	}
	assert.Equal(t, whole.Pools[0].Name, rows.Rows[0].Name)
	assert.Equal(t, whole.Pools[0].Health().Assessment.Health, rows.Rows[0].Health)
}

func TestSummaryNamesOnlyKindsThatAreThere(t *testing.T) {
	assert.Regexp(t, "^0 pools:", new(explain.Explain).SummaryLine())
	assert.Regexp(t, "^1 NodePool:", demo(t, "gpu").SummaryLine())
	assert.Regexp(t, "^2 pools:", demo(t, "gpu", "md/shop-web").SummaryLine())
}

func TestAViewSaysBlockedOnce(t *testing.T) {
	v := explain.Views(demo(t, "md/shop-web"))[0]
	assert.Equal(t, []string{"Blocked", "3/4 up to date", ""}, []string{v.State, v.Progress(), v.Worst()})
	v = explain.Views(demo(t, "drained"))[0]
	assert.Equal(t, []string{"NewRollout", "blocked 1/3", "drain-blocked"}, []string{v.State, v.Progress(), v.Worst()})
}

func TestErrorOnAPageHasItsFix(t *testing.T) {
	doc := demo(t, "kcp/pay-cp")
	doc.ClusterPools[0].Findings = []model.Finding{{Rule: "rollout/example", Severity: model.Error, Message: "it is wrong", Fix: &model.Fix{Description: "correct it"}}}
	assert.Contains(t, doc.Text(display.Style{}), "\nFindings\n  error  rollout/example  it is wrong\n    fix: correct it\n")
}

func TestPagesWithoutMachines(t *testing.T) {
	const heading = "\nMachines\n"
	assert.NotContains(t, demo(t, "kcp/pay-cp").Text(display.Style{}), heading, "no machine changes")
	assert.Contains(t, demo(t, "kcp/pay-cp").Text(display.Style{Wide: true}), heading)
}

func TestMachinesOfAnInPlaceUpdate(t *testing.T) {
	assert.Regexp(t, `\nMachines\n  NAME +NODE +STATUS +AGE\n  signage-b `, demo(t, "signage").Text(display.Style{}))
}

func TestMachinesHaveTheColorsOfHealth(t *testing.T) {
	s := display.Style{Color: true}
	stuck := demo(t, "md/shop-web").Text(s)
	assert.Contains(t, stuck, s.Red("draining for 42m"))
	assert.Contains(t, stuck, s.Green("running"))
	assert.Contains(t, demo(t, "infra").Text(s), s.Yellow("provisioning"))
}
