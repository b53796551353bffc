package explainrun

import (
	"fmt"
	"io"
	"maps"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// Filter selects pools by the result of their explanation. An empty list allows everything.
type Filter struct {
	// Issues keeps only pools with errors or warnings that are not suppressed.
	Issues  bool
	States  []string
	Rolls   []string
	Healths []string
}

// shows applies all filters except --issues, which depends on the suppressions.
func (f Filter) shows(p poolRecord) bool {
	return f.matchesIgnoringState(p) && f.matchesState(p) == nodepool.Yes
}

func (f Filter) matchesIgnoringState(p poolRecord) bool {
	return allows(f.Healths, string(p.Health)) && allows(f.Rolls, string(p.rolls()))
}

// matchesState applies --state. If the input fits several states, the answer is Yes if all of them are
// wanted, and Unknown if only some are.
func (f Filter) matchesState(p poolRecord) nodepool.Answer {
	wanted := lists.Filter(p.possibleStates, func(state string) bool { return allows(f.States, state) })
	switch {
	case allows(f.States, p.State):
		return nodepool.Yes
	case len(wanted) == 0:
		return nodepool.No
	case len(wanted) == len(p.possibleStates):
		return nodepool.Yes
	}
	return nodepool.Unknown
}

func allows(wanted []string, value string) bool {
	return len(wanted) == 0 || lists.ContainsFold(wanted, value)
}

// restrictsPools reports whether a filter other than --issues is set.
func (f Filter) restrictsPools() bool {
	return len(f.Healths)+len(f.States)+len(f.Rolls) > 0
}

// apply returns the explanation without the pools that the filter hides. It also counts those that
// --state hides only because the input does not decide their state.
func (f Filter) apply(explained explanation) (shown explanation, undecidedStates int) {
	if !f.restrictsPools() {
		return explained, 0
	}

	isShown := map[*model.Object]bool{}
	for _, p := range explained.records() {
		isShown[p.Object] = f.shows(p)
		if f.matchesIgnoringState(p) && f.matchesState(p) == nodepool.Unknown {
			undecidedStates++
		}
	}
	shown = explained.keepPools(func(o *model.Object) bool { return isShown[o] })

	// A cluster without pools has a health, but no state, and it does not roll.
	showsCluster := func(r *health.Report) bool {
		return len(f.States)+len(f.Rolls) == 0 && allows(f.Healths, string(r.Assessment.Health))
	}
	shown.emptyClusters = lists.Filter(explained.emptyClusters, showsCluster)
	shown.stuckClusters = lists.Filter(explained.stuckClusters, showsCluster)
	return shown, undecidedStates
}

// keepPools returns a copy with only the pools for whose object keep is true. Its scope excludes the others.
func (e explanation) keepPools(keep func(*model.Object) bool) explanation {
	kept := e
	kept.scope.excluded = maps.Clone(e.scope.excluded)
	kept.nodePools = nil
	kept.clusterAPIPools = nil

	for _, p := range e.nodePools {
		if keep(p.Object) {
			kept.nodePools = append(kept.nodePools, p)
		} else {
			kept.scope.excluded[p.Object] = true
		}
	}
	for _, p := range e.clusterAPIPools {
		if keep(p.Object) {
			kept.clusterAPIPools = append(kept.clusterAPIPools, p)
		} else {
			kept.scope.excluded[p.Object] = true
		}
	}
	return kept
}

// logUndecidedStates says how many pools --state has left out although they may be in such a state.
func logUndecidedStates(log io.Writer, count int) {
	if count == 0 || log == nil {
		return
	}
	fmt.Fprintf(log, "%s may be in such a state too, but the input does not tell. To see all pools whose state is uncertain, add Undetermined to --state.\n",
		plural.Count(count, "other pool"))
}
