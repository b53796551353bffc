package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/flowchart"
)

// Text returns the page of one pool, or the table of several.
func (d *Explain) Text(style display.Style) string {
	switch {
	case len(d.Secrets) > 0: // explain secret/NAME
		return secretPages(d.Secrets, style) + d.runFindingsText(style)
	case d.Since != nil:
		return comparisonText(d.Since, style) + paragraphBelow(unlistedFindingsText(d.Findings()), style)
	case d.Past:
		return d.pastRolloutsText(style) + paragraphBelow(unlistedFindingsText(d.Findings()), style)
	case d.Count() == 0:
		return d.stuckClustersText(style) + d.belowTableText(style)
	case d.NoHeaders:
		return d.tableText(style)
	case d.Count() == 1 && !d.ShowLabels:
		return d.singlePoolText(style) + d.stuckClustersText(style)
	}
	return d.tableText(style)
}

// paragraphBelow returns a blank line and the wrapped text, or "" if there is no text.
func paragraphBelow(text string, style display.Style) string {
	if text == "" {
		return ""
	}
	return "\n" + style.Wrap(text, "", "") + "\n"
}

// belowTableText returns the findings that belong to no pool. -o wide adds those of each pool, and all
// abnormal conditions and Events.
func (d *Explain) belowTableText(style display.Style) string {
	if !style.Wide {
		return d.runFindingsText(style)
	}
	return d.allPoolObservations(style) + d.observationsOutsidePools(style) + findingsBelow(d.Findings(), d.NotEvaluated(), style)
}

// singlePoolText returns one pool's page. With -o wide, each finding has a block, which adds its position and
// its related objects.
func (d *Explain) singlePoolText(style display.Style) string {
	l := d.linesInReportOrder()[0]
	if !style.Wide {
		plain := withScreenWidth(style) // Its lines are only counted.
		plain.Color = false
		return l.pageWithFindings(style, d.runFindingsText(plain)) + d.runFindingsText(style)
	}
	text := l.stored.text
	if page, known := l.page(); known {
		text = page.withTimeLeft().text(style)
	}
	return text +
		observationsText(observationsTitle, l.otherObservations(), l.now, style) +
		d.observationsOutsidePools(style) +
		l.details(style) +
		findingsBelow(d.Findings(), d.NotEvaluated(), style)
}

// pageWithFindings lays out a pool's page together with its findings, so that they share its lines. below
// is the text that follows the page.
func (l *Line) pageWithFindings(style display.Style, below string) string {
	page, known := l.page()
	if !known { // a stored report has the page only as text
		return l.pageText(style) + "\n" + layOutPage(style, l.withFindings(nil, style), below)
	}
	return layOutPage(style, l.withFindings(page.withTimeLeft().sections(style), style), below)
}

// details returns what -o wide adds to the page. A pool without a status has none.
func (l *Line) details(style display.Style) string {
	switch page, _ := l.page(); {
	case page.manifest != nil:
		return ""
	case l.nodePool != nil:
		return "\n" + nodePoolDetails(l.nodePool, page.quotations(), style)
	case l.clusterPool != nil:
		return "\n" + clusterPoolDetails(l.clusterPool, page.quotations(), style)
	}
	return ""
}

// fewUnread is how many unreadable parts of the input are listed. More are only counted.
const fewUnread = 2

// runFindingsText returns the findings and "not evaluated" notes that belong to no pool.
func (d *Explain) runFindingsText(style display.Style) string {
	findings, missing := lists.Pointers(d.Result.Findings), d.Result.NotEvaluated
	isUnread := func(n model.NotEvaluated) bool { return n.ID == "unreadable-file" }
	unread := lists.Filter(missing, isUnread)
	if len(unread) <= fewUnread || style.Complete {
		return findingsBelow(findings, missing, style)
	}
	sum := display.Count(len(unread), "part") + " of the input were not read, so pools may be missing; -o wide lists them. The first: " + display.Clean(unread[0].Because)
	return paragraphBelow(sum, style) + findingsBelow(findings, slices.DeleteFunc(slices.Clone(missing), isUnread), style)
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
