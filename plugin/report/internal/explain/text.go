package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/flowchart"
)

// Text is the page of one pool or the table of several.
func (d *Explain) Text(style display.Style) string {
	text := ""
	switch {
	case len(d.Secrets) > 0:
		return secretPages(d.Secrets, style) + d.aboutRun(style)
	case d.Since != nil:
		return comparison(d.Since, style)
	case d.Past:
		return d.past(style)
	case d.Count() == 1 && !d.NoHeaders && !d.ShowLabels:
		return d.one(style)
	case d.Count() > 0:
		if text = d.table(style); d.NoHeaders {
			return text
		}
	}
	if style.Wide {
		return text + d.fleetObservations(style) + d.strayObservations(style) + underneath(d.Findings(), d.NotEvaluated(), style)
	}
	return text + d.aboutRun(style)
}

func (d *Explain) one(style display.Style) string {
	l := d.inOrder()[0]
	if !style.Wide {
		return l.story(style) + l.briefFindings(style) + d.aboutRun(style)
	}
	var findings []*model.Finding
	for _, f := range d.Findings() {
		if f.Rule != hazards.UndeterminedRule { // the page itself says what is undetermined
			findings = append(findings, quotesOf(l.Status).omitFrom(*f))
		}
	}
	observations := observationsText(observationsTitle, l.otherObservations(), quotesOf(l.Status), l.now, style)
	return l.story(style) + observations + d.strayObservations(style) + l.details(style) + underneath(findings, d.NotEvaluated(), style)
}

// details are the evidence behind the page. A manifest has none.
func (l *Line) details(style display.Style) string {
	switch p, known := l.page(); {
	case !known, p.manifest != nil, l.cluster != nil:
		return ""
	case l.pool != nil:
		return "\n" + nodePoolDetails(l.pool, quotesOf(l.Status), style)
	}
	return "\n" + clusterPoolDetails(l.own, quotesOf(l.Status), style)
}

// fewUnread is how many unread parts of the input are worth a paragraph each.
const fewUnread = 2

// aboutRun has the findings and the missing evidence that belong to no pool.
func (d *Explain) aboutRun(style display.Style) string {
	findings, missing := document.Pointers(d.Result.Findings), d.Result.NotEvaluated
	isUnread := func(n model.NotEvaluated) bool { return n.ID == "unreadable-file" }
	unread := lists.Filter(missing, isUnread)
	if len(unread) <= fewUnread || style.Complete {
		return underneath(findings, missing, style)
	}
	sum := display.Count(len(unread), "part") + " of the input were not read, so pools may be missing; -o wide lists them. The first: " + display.Clean(unread[0].Because)
	return "\n" + style.Wrap(sum, "", "") + "\n" + underneath(findings, slices.DeleteFunc(slices.Clone(missing), isUnread), style)
}

// underneath are findings that stand under other text.
func underneath(findings []*model.Finding, missing []model.NotEvaluated, style display.Style) string {
	if len(findings) == 0 && len(missing) == 0 {
		return ""
	}
	return "\n" + document.FindingsText(findings, missing, style)
}

// Mermaid draws the decision about each pool.
func (d *Explain) Mermaid() string { return flowchart.Mermaid(d.sorted(), d.ClusterPools, stateOrder) }
