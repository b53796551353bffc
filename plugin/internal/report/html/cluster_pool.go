package html

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// manifestCard is the card of a pool that is known only from a manifest.
type manifestCard struct{ Row htmlRow }

// Layout names the template of the card.
func (c manifestCard) Layout() string { return "manifest" }

// Findings returns the pool's findings, except that its state is undetermined, which is true of every
// manifest.
func (c manifestCard) Findings() []model.Finding {
	return lists.Filter(c.Row.Findings(), func(f model.Finding) bool { return f.Rule != hazards.UndeterminedRule })
}

// clusterPoolCard is the card of a Cluster API pool.
type clusterPoolCard struct {
	*pools.Pool
	Row      htmlRow
	Timeline *timeline
}

// Layout names the template of the card.
func (c clusterPoolCard) Layout() string { return "own" }

// Progress is the share of machines that are up to date in percent, -1 when not known.
func (c clusterPoolCard) Progress() int {
	r := c.Rollout
	if r.UpToDate == nil || r.Desired == nil || *r.Desired <= 0 {
		return -1
	}
	return max(0, min(100, *r.UpToDate*100 / *r.Desired))
}
