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

// Text returns the page of one pool, or the table of several.
func (d *Explain) Text(style display.Style) string {
	switch {
	case len(d.Secrets) > 0: // explain secret/NAME
		return secretPages(d.Secrets, style) + d.runFindingsText(style)
	case d.Since != nil:
		return comparisonText(d.Since, style)
	case d.Past:
		return d.pastRolloutsText(style)
	case d.Count() == 0:
		return d.belowTableText(style)
	case d.NoHeaders:
		return d.tableText(style)
	case d.Count() == 1 && !d.ShowLabels:
		return d.singlePoolText(style)
	}
	return d.tableText(style) + d.belowTableText(style)
}

// belowTableText returns the findings that belong to no pool. -o wide adds those of each pool, and all
// abnormal conditions and Events.
func (d *Explain) belowTableText(style display.Style) string {
	if !style.Wide {
		return d.runFindingsText(style)
	}
	return d.allPoolObservations(style) + d.observationsOutsidePools(style) + findingsBelow(d.Findings(), d.NotEvaluated(), style)
}

// singlePoolText returns one pool's page. Messages that its Cause section quotes are not repeated.
func (d *Explain) singlePoolText(style display.Style) string {
	l := d.linesInReportOrder()[0]
	if !style.Wide {
		return l.pageWithFindings(style) + d.runFindingsText(style)
	}

	alreadyQuoted := causeMessages(l.Status)
	var findings []*model.Finding
	for _, f := range d.Findings() {
		if f.Rule != hazards.UndeterminedRule { // The page itself says that the pool's state is unknown.
			findings = append(findings, alreadyQuoted.omitFrom(*f))
		}
	}
	return l.pageText(style) +
		observationsText(observationsTitle, l.otherObservations(), alreadyQuoted, l.now, style) +
		d.observationsOutsidePools(style) +
		l.details(style) +
		findingsBelow(findings, d.NotEvaluated(), style)
}

// pageWithFindings lays out a pool's page together with its findings, so that they share its lines.
func (l *Line) pageWithFindings(style display.Style) string {
	page, known := l.page()
	if !known { // a stored report has the page only as text
		return l.pageText(style) + "\n" + layOutPage(style, l.findingSections(style))
	}
	return layOutPage(style, append(page.sections(style), l.findingSections(style)...))
}

// details returns what -o wide adds to the page. A pool without a status has none.
func (l *Line) details(style display.Style) string {
	switch page, _ := l.page(); {
	case page.manifest != nil:
		return ""
	case l.nodePool != nil:
		return "\n" + nodePoolDetails(l.nodePool, causeMessages(l.Status), style)
	case l.clusterPool != nil:
		return "\n" + clusterPoolDetails(l.clusterPool, causeMessages(l.Status), style)
	}
	return ""
}

// fewUnread is how many unreadable parts of the input are listed. More are only counted.
const fewUnread = 2

// runFindingsText returns the findings and "not evaluated" notes that belong to no pool.
func (d *Explain) runFindingsText(style display.Style) string {
	findings, missing := document.Pointers(d.Result.Findings), d.Result.NotEvaluated
	isUnread := func(n model.NotEvaluated) bool { return n.ID == "unreadable-file" }
	unread := lists.Filter(missing, isUnread)
	if len(unread) <= fewUnread || style.Complete {
		return findingsBelow(findings, missing, style)
	}
	sum := display.Count(len(unread), "part") + " of the input were not read, so pools may be missing; -o wide lists them. The first: " + display.Clean(unread[0].Because)
	return "\n" + style.Wrap(sum, "", "") + "\n" + findingsBelow(findings, slices.DeleteFunc(slices.Clone(missing), isUnread), style)
}

// findingsBelow returns a blank line and the findings, or "" if there are none.
func findingsBelow(findings []*model.Finding, missing []model.NotEvaluated, style display.Style) string {
	if len(findings) == 0 && len(missing) == 0 {
		return ""
	}
	return "\n" + document.FindingsText(findings, missing, style)
}

// Mermaid draws how the state of each pool was decided.
func (d *Explain) Mermaid() string {
	return flowchart.Mermaid(d.sortedNodePools(), d.ClusterPools, stateOrder)
}
