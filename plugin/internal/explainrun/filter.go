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

// Filter chooses what is reported by what the explanation says. An empty list allows everything.
type Filter struct {
	// Issues leaves only pools with errors or warnings that nobody accepted.
	Issues  bool
	States  []string
	Rolls   []string
	Healths []string
}

// shows applies the filters but --issues, which needs to know what was accepted.
func (f Filter) shows(p record) bool { return f.allowsButForState(p) && f.inState(p) == nodepool.Yes }

func (f Filter) allowsButForState(p record) bool {
	return allows(f.Healths, string(p.Health)) && allows(f.Rolls, string(p.rolls()))
}

// inState is yes if the pool is in a wanted state whichever candidate it is, and unknown if only some are wanted.
func (f Filter) inState(p record) nodepool.Answer {
	wanted := lists.Filter(p.candidates, func(state string) bool { return allows(f.States, state) })
	switch {
	case allows(f.States, p.State):
		return nodepool.Yes
	case len(wanted) == 0:
		return nodepool.No
	case len(wanted) == len(p.candidates):
		return nodepool.Yes
	}
	return nodepool.Unknown
}

func allows(wanted []string, value string) bool {
	return len(wanted) == 0 || lists.ContainsFold(wanted, value)
}

// filter leaves out the pools that are not asked for.
func (v *view) filter() {
	if len(v.Filter.Healths)+len(v.Filter.States)+len(v.Filter.Rolls) == 0 {
		return
	}
	for _, p := range v.records() {
		v.left[p.Object] = !v.Filter.shows(p)
		if v.Filter.allowsButForState(p) && v.Filter.inState(p) == nodepool.Unknown {
			v.mayBeInState++
		}
	}
	v.clusters = lists.Filter(v.clusters, func(r *health.Report) bool {
		return len(v.Filter.States)+len(v.Filter.Rolls) == 0 && allows(v.Filter.Healths, string(r.Assessment.Health))
	})
	v.pools = slices.DeleteFunc(v.pools, func(p *nodepool.Pool) bool { return v.left[p.Object] })
	v.clusterPools = slices.DeleteFunc(v.clusterPools, func(p *pools.Pool) bool { return v.left[p.Object] })
}

// noteUnmatched says how many pools --state has left out although they may be in such a state.
func (o *run) noteUnmatched() {
	if o.mayBeInState == 0 || o.Log == nil {
		return
	}
	fmt.Fprintf(o.Log, "%s may be in such a state too, but the input does not tell. Add Undetermined to --state to see all that are uncertain.\n",
		plural.Count(o.mayBeInState, "other pool"))
}

// settled is the report of the view: the pools that are asked for, without what was accepted.
func (v *view) settled() (*report.Explain, error) {
	v.markUpgraded()
	v.filter()
	v.answerParts()
	doc := v.document()
	if err := v.Suppressions.Apply(doc, v.judged()); err != nil {
		return nil, err
	}
	if v.Filter.Issues {
		doc.OnlyIssues()
	}
	return doc, nil
}
