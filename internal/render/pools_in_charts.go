package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PoolChart is a chart that can be searched for machine pools. A pool in its templates refutes the user's
// claim, made with --unrelated, that a release or Kustomization makes no machines.
type PoolChart interface {
	Chart
	// HasPoolsOffline searches the parts of the chart that need no download.
	HasPoolsOffline() bool
	// HasPoolsAsLoaded searches what rendering loaded, and reports whether that is the whole chart.
	HasPoolsAsLoaded() (found, isComplete bool)
}

type kustomizeChart struct {
	PoolChart
	name string
}

// UseResourceChart records an entry of a kustomization's helmCharts.
func (r *Recipe) UseResourceChart(name string, c PoolChart) {
	r.resourceCharts = append(r.resourceCharts, kustomizeChart{c, name})
}

// chartEvidence is what the templates of a unit's charts show.
type chartEvidence int

const (
	noPoolsInCharts chartEvidence = iota
	poolsInChart
	// poolsInIncompleteChart means that rendering could load only a part of such a chart.
	poolsInIncompleteChart
)

func (n *node) searchCharts() chartEvidence {
	// Under --unrelated, rendering skips an entry of helmCharts unless it shows pools offline. Leave out
	// the entries that show none, because searchLoadedCharts would load them.
	resourceChartsWithPools := lists.FilterMap(n.resourceCharts, func(c kustomizeChart) (PoolChart, bool) { return c, c.HasPoolsOffline() })
	releaseCharts := lists.FilterMap(n.charts, func(c Chart) (PoolChart, bool) {
		searchable, ok := c.(PoolChart)
		return searchable, ok
	})

	switch {
	case n.isRendered():
		return searchLoadedCharts(append(resourceChartsWithPools, releaseCharts...))
	case slices.ContainsFunc(releaseCharts, PoolChart.HasPoolsOffline), len(resourceChartsWithPools) > 0:
		return poolsInChart
	}
	return noPoolsInCharts
}

func searchLoadedCharts(charts []PoolChart) chartEvidence {
	evidence := noPoolsInCharts
	for _, c := range charts {
		switch hasPools, isComplete := c.HasPoolsAsLoaded(); {
		case hasPools && !isComplete:
			evidence = poolsInIncompleteChart
		case hasPools && evidence == noPoolsInCharts:
			evidence = poolsInChart
		}
	}
	return evidence
}
