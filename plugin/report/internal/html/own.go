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

// manifestCard is what the page shows of a pool that no cluster has seen.
type manifestCard struct{ Row htmlRow }

// Layout names the template of the card.
func (c manifestCard) Layout() string { return "manifest" }

// Findings are those about the manifest.
func (c manifestCard) Findings() []model.Finding {
	return lists.Filter(c.Row.Findings(), func(f model.Finding) bool { return f.Rule != hazards.UndeterminedRule })
}

// IssueTone is the colour family of the worst finding.
func (r htmlRow) IssueTone() string {
	errors, warnings, _ := model.Count(r.Findings())
	return issueTone(errors, warnings)
}

// ownCard is what the page shows of a pool of Cluster API.
type ownCard struct {
	*pools.Pool
	Row  htmlRow
	Line *timeLine
}

// Layout names the template of the card.
func (c ownCard) Layout() string { return "own" }

// Progress is the share of machines that are up to date in percent, -1 when not known.
func (c ownCard) Progress() int {
	r := c.Rollout
	if r.UpToDate == nil || r.Desired == nil || *r.Desired <= 0 {
		return -1
	}
	return max(0, min(100, *r.UpToDate*100 / *r.Desired))
}

// newPastLine draws since when there are machines that were made alike; nil where no
// time is recorded.
func newPastLine(id string, p *pools.Pool) *timeLine {
	var times []time.Time
	var list []pools.Revision
	for _, r := range p.History {
		if t, err := time.Parse(time.RFC3339, r.At); err == nil && (r.Replicas > 0 || len(p.History) <= openCards) {
			times, list = append(times, t), append(list, r)
		}
	}
	if len(list) == 0 {
		return nil
	}
	a := newAxis(p.Now(), times)
	l := &timeLine{ID: id, Title: "Machines of " + p.Name + " over time"}
	for i, r := range list {
		tone, x := "gone", a.at(times[i])
		row := lineOf{
			Name: display.Clean(r.Object + ", " + r.Version + ", " + display.Count(r.Replicas, "machine")), Y: lineHead + i*lineRow + 20, Text: lineHead + i*lineRow + 14,
			Created: x, X: x, Width: 2,
		}
		if r.Replicas > 0 {
			tone, row.Width = "move", max(a.at(a.now)-x, 2)
			if i == len(list)-1 || p.State == pools.Settled {
				tone = "rest"
			}
		}
		row.Tone, row.Told = tone, row.Name+", created "+distance(a.now, times[i])
		l.Rows = append(l.Rows, row)
	}
	l.frame(a)
	return l
}
