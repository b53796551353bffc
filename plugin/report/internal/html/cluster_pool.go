package html

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

// htmlRow is a pool of any kind in the table of the page.
type htmlRow struct {
	explain.View
	// Anchor is the fragment that the table links to.
	Anchor string
}

// manifestCard is the card of a pool that is known only from a manifest.
type manifestCard struct{ Row htmlRow }

// Layout names the template of the card.
func (c manifestCard) Layout() string { return "manifest" }

// Findings returns the pool's findings, except that its state is undetermined, which is true of every
// manifest.
func (c manifestCard) Findings() []model.Finding {
	return lists.Filter(c.Row.Findings(), func(f model.Finding) bool { return f.Rule != hazards.UndeterminedRule })
}

// IssueTone returns the CSS color class of the worst finding.
func (r htmlRow) IssueTone() string {
	errors, warnings, _ := model.CountBySeverity(r.Findings())
	return issueTone(errors, warnings)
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

// newMachineTimeline returns a bar for each revision of the pool's machines, from its creation. It
// returns nil if no time is recorded.
func newMachineTimeline(id string, p *pools.Pool) *timeline {
	var times []time.Time
	var revisions []pools.Revision
	for _, r := range p.History {
		if t, err := time.Parse(time.RFC3339, r.At); err == nil && (r.Replicas > 0 || len(p.History) <= maxOpenCards) {
			times = append(times, t)
			revisions = append(revisions, r)
		}
	}
	if len(revisions) == 0 {
		return nil
	}
	a := newAxis(p.Now(), times)
	l := &timeline{ID: id, Title: "Machines of " + p.Name + " over time"}
	for i, r := range revisions {
		// A revision without machines is only a mark. The bar of an outdated one is colored as
		// changing.
		tone, x := "gone", a.xOf(times[i])
		row := timelineRow{
			Name: display.Clean(r.Object + ", " + r.Version + ", " + display.Count(r.Replicas, "machine")), Y: headerHeight + i*rowHeight + 20, Text: headerHeight + i*rowHeight + 14,
			Created: x, X: x, Width: 2,
		}
		if r.Replicas > 0 {
			tone = "move"
			row.Width = max(a.xOf(a.now)-x, 2)
			if i == len(revisions)-1 || p.State == pools.Settled {
				tone = "rest"
			}
		}
		row.Tone = tone
		row.Description = row.Name + ", created " + relativeTimeText(a.now, times[i])
		l.Rows = append(l.Rows, row)
	}
	l.addAxis(a)
	return l
}
