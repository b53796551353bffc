package explainrun

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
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

func (v *view) applyFilter() {
	if len(v.Filter.Healths)+len(v.Filter.States)+len(v.Filter.Rolls) == 0 {
		return
	}
	for _, p := range v.records() {
		v.excluded[p.Object] = !v.Filter.shows(p)
		if v.Filter.matchesIgnoringState(p) && v.Filter.matchesState(p) == nodepool.Unknown {
			v.undecidedStates++
		}
	}
	v.emptyClusters = lists.Filter(v.emptyClusters, func(r *health.Report) bool {
		return len(v.Filter.States)+len(v.Filter.Rolls) == 0 && allows(v.Filter.Healths, string(r.Assessment.Health))
	})
	v.nodePools = slices.DeleteFunc(v.nodePools, func(p *nodepool.Pool) bool { return v.excluded[p.Object] })
	v.clusterAPIPools = slices.DeleteFunc(v.clusterAPIPools, func(p *pools.Pool) bool { return v.excluded[p.Object] })
}

// logUndecidedStates says how many pools --state has left out although they may be in such a state.
func (o *run) logUndecidedStates() {
	if o.undecidedStates == 0 || o.Log == nil {
		return
	}
	fmt.Fprintf(o.Log, "%s may be in such a state too, but the input does not tell. Add Undetermined to --state to see all that are uncertain.\n",
		plural.Count(o.undecidedStates, "other pool"))
}

// finalReport returns the report, after filters and suppressions.
func (v *view) finalReport() (*report.Explain, error) {
	v.addUpgradeFindings()
	v.applyFilter()
	v.explainParts()
	doc := v.buildReport()
	if err := v.Suppressions.Apply(doc, v.suppressionInputs()); err != nil {
		return nil, err
	}
	if v.Filter.Issues {
		doc.OnlyIssues()
	}
	return doc, nil
}
