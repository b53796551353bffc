package explain

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// demoReport explains the sample, or the pools of it that are named.
func demoReport(t *testing.T, names ...string) *explainreport.Explain {
	t.Helper()
	now, err := time.Parse(time.RFC3339, demo.Time)
	require.NoError(t, err)
	answer, err := explainrun.Run(t.Context(), explainrun.Request{Demo: true, Now: now, Selection: explainrun.Selection{Args: names}})
	require.NoError(t, err)
	answer.Report.Seal()
	return answer.Report
}

// TestDemoShowsEverything: the sample has every state, generation and kind of
// trouble that the command can explain, so that it is worth a look.
func TestDemoShowsEverything(t *testing.T) {
	states, generations, upgrades, clusters := map[nodepool.State]bool{}, map[nodepool.Generation]bool{}, map[string]bool{}, map[string]bool{}
	var paused, errors bool
	for _, p := range demoReport(t).Pools {
		states[p.State], generations[p.Operator.Value], upgrades[p.UpgradeType], clusters[p.ClusterName] = true, true, true, true
		paused = paused || p.Paused()
		for _, f := range p.Findings {
			errors = errors || f.Severity == "error"
		}
	}
	assert.Subset(t, slices.Collect(maps.Keys(states)), []nodepool.State{
		nodepool.Steady, nodepool.ManagementDrift, nodepool.CompletedDrift, nodepool.NewRollout, nodepool.AdoptedRollout,
		nodepool.ContinuedRollout, nodepool.SupersededRollout, nodepool.Settled, nodepool.Rolling, nodepool.WillRoll,
		nodepool.Undetermined, nodepool.Deleting,
	})
	assert.Subset(t, slices.Collect(maps.Keys(generations)), []nodepool.Generation{nodepool.GenerationA, nodepool.GenerationC})
	assert.Len(t, upgrades, 2)
	assert.Greater(t, len(clusters), 3)
	own := map[pools.State]bool{}
	for _, p := range demoReport(t).ClusterPools {
		own[p.State] = true
	}
	for _, s := range []pools.State{pools.Settled, pools.Scaling, pools.RollingOut, pools.WillRoll, pools.Waiting, pools.Blocked, pools.Paused, pools.Deleting, pools.Undetermined} {
		assert.True(t, own[s], s)
	}
	assert.True(t, paused, "a paused pool")
	assert.True(t, errors, "a pool in trouble")
}

func TestPagesFitAScreen(t *testing.T) {
	doc := demoReport(t)
	for _, name := range doc.Names() {
		for _, width := range []int{80, 120} {
			page := demoReport(t, name).Text(display.Style{Width: width})
			assert.LessOrEqual(t, strings.Count(page, "\n"), 50, page)
			if strings.HasPrefix(name, "nodepool") {
				assert.Contains(t, page, "\nSecrets\n", name)
			}
		}
	}
}
