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

// renderNodes renders, in parallel, the wanted releases and kustomizations that have no output yet. The first
// batch has the trial releases and everything without a chart. The second has the other releases.
func (g *Graph) renderNodes(nodes []*node, wanted func(*node) bool) {
	trialsByChart := map[Chart][]*node{}
	var firstBatch, secondBatch []*node
	for _, n := range nodes {
		if n.isRendered() || n.isPostponed() || !wanted(n) {
			continue
		}
		switch chart := n.lastChart(); {
		case chart == nil:
			firstBatch = append(firstBatch, n)
		case len(trialsByChart[chart]) < trialReleases:
			firstBatch = append(firstBatch, n)
			trialsByChart[chart] = append(trialsByChart[chart], n)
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
		failures := lists.FilterMap(trialsByChart[n.lastChart()], (*node).exceededLimit)
		if len(failures) == trialReleases { // All trials have failed.
			n.failLikeTrial(failures[0])
		} else {
			build(n)
		}
	})
}

// failLikeTrial gives n a copy of another release's failure. The copy gets the digest of n's own inputs, so that
// it counts as changed when n is edited.
func (n *node) failLikeTrial(failure Gap) {
	failure.Digests.Inputs = n.Digests().Change
	n.output = &Output{Gaps: []Gap{failure}}
}

// exceededLimit returns the failure of a release whose render was stopped at a limit.
func (n *node) exceededLimit() (Gap, bool) {
	if !n.isRendered() || len(n.output.Gaps) == 0 {
		return Gap{}, false
	}
	return n.output.Gaps[0], errors.Is(n.output.Gaps[0].Err, tree.ErrLimit)
}
