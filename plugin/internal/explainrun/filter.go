package explainrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
func (f Filter) shows(p record) bool {
	return allows(f.Healths, string(p.Health)) && allows(f.States, p.State) && allows(f.Rolls, string(p.rolls()))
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
	}
	v.pools = slices.DeleteFunc(v.pools, func(p *nodepool.Pool) bool { return v.left[p.Object] })
	v.clusterPools = slices.DeleteFunc(v.clusterPools, func(p *pools.Pool) bool { return v.left[p.Object] })
}

// settled is the report of the view: the pools that are asked for, without what was accepted.
func (v *view) settled() (*report.Explain, error) {
	v.markUpgraded()
	v.filter()
	doc := v.document()
	if err := v.Suppressions.Apply(doc, v.judged()); err != nil {
		return nil, err
	}
	if v.Filter.Issues {
		doc.OnlyIssues()
	}
	return doc, nil
}
