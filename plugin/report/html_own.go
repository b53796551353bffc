package report

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
)

// htmlRow is a pool of any kind in the table of the page.
type htmlRow struct {
	*line
	// Anchor is the fragment that the table links to.
	Anchor string
	answer poolPage
}

func newHTMLRow(l *line, anchor string) htmlRow {
	answer, _ := l.page()
	return htmlRow{l, anchor, answer}
}

// BriefCause is the cause for the table.
func (r htmlRow) BriefCause() string { return withoutEnd(r.briefCause(), causeWidth) }

// Summary gives the counts in a sentence.
func (r htmlRow) Summary() string { return r.answer.summary() }

// htmlList is a titled list of a card.
type htmlList struct {
	Title string
	Items []string
}

// Answer is the top of a card, as the text page has it.
func (r htmlRow) Answer() []htmlList {
	if manifest := r.Manifest(); manifest != nil {
		return manifest
	}
	return []htmlList{{"Cause", r.answer.causeLines()}, {"What to do", lists.Map(r.answer.Advice, sentence)}, {"Notes", r.answer.Notes}}
}

// Manifest is what a manifest says about the pool, nil for a pool with a status.
func (r htmlRow) Manifest() []htmlList {
	m := r.answer.manifest
	if m == nil {
		return nil
	}
	return []htmlList{{"Spec", m.spec()}, {"A change of these rolls the pool", m.triggers}, {"Not in the input", m.lacking}}
}

// manifestCard is what the page shows of a pool that no cluster has seen.
type manifestCard struct{ Row htmlRow }

// Layout names the template of the card.
func (c manifestCard) Layout() string { return "manifest" }

// Findings are those about the manifest.
func (c manifestCard) Findings() []checks.Finding {
	return lists.Filter(c.Row.findings, func(f checks.Finding) bool { return f.Rule != hazards.UndeterminedRule })
}

// Issues counts the findings, worst severity first.
func (r htmlRow) Issues() string { return issuesText(checks.Count(r.findings)) }

// IssueTone is the colour family of the worst finding.
func (r htmlRow) IssueTone() string {
	errors, warnings, _ := checks.Count(r.findings)
	return issueTone(errors, warnings)
}

// Worst is the rule of the worst finding.
func (r htmlRow) Worst() string { return worstRule(r.findings) }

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
			Name: Clean(r.Object + ", " + r.Version + ", " + count(r.Replicas, "machine")), Y: lineHead + i*lineRow + 20, Text: lineHead + i*lineRow + 14,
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
