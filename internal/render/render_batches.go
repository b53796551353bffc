package render

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// trialReleases is how many releases of a chart are rendered before the others. If all of them exceed a
// limit, the others fail unrendered, so that an endless loop does not run once per Cluster.
const trialReleases = 2

// renderNodes renders, in parallel, the wanted nodes that have no output yet.
func (g *Graph) renderNodes(nodes []*node, wanted func(*node) bool) {
	trialsByChart := map[Chart][]*node{}
	var firstBatch, secondBatch []*node
	for _, n := range nodes {
		switch {
		case n.isRendered(), n.isPostponed(), !wanted(n):
			continue
		case n.lastChart() == nil:
			firstBatch = append(firstBatch, n)
		case len(trialsByChart[n.lastChart()]) < trialReleases:
			firstBatch = append(firstBatch, n)
			trialsByChart[n.lastChart()] = append(trialsByChart[n.lastChart()], n)
		default:
			secondBatch = append(secondBatch, n)
		}
	}

	build := func(n *node) {
		if g.ctx.Err() == nil {
			n.Render()
		}
	}
	g.prefetch(firstBatch)
	parallel.Each(parallel.Processors, firstBatch, func(_ int, n *node) { build(n) })
	parallel.Each(parallel.Processors, secondBatch, func(_ int, n *node) {
		if gaps := lists.FilterMap(trialsByChart[n.lastChart()], (*node).exceededLimit); len(gaps) == trialReleases {
			gaps[0].Digests.Inputs = n.Digests().Change
			n.output = &Output{Gaps: gaps[:1]}
		} else {
			build(n)
		}
	})
}

func (n *node) exceededLimit() (Gap, bool) {
	if !n.isRendered() || len(n.output.Gaps) == 0 {
		return Gap{}, false
	}
	return n.output.Gaps[0], errors.Is(n.output.Gaps[0].Err, tree.ErrLimit)
}
