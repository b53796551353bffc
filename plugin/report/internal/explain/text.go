package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/flowchart"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// Text returns the page of one pool, or the table of several.
func (d *Explain) Text(style display.Style) string {
	record := said.New()
	var text string
	switch {
	case len(d.Secrets) > 0: // explain secret/NAME
		text = secretPages(d.Secrets, style) + d.runFindingsText(record, style)
	case d.Since != nil:
		text = comparisonText(d.Since, style)
	case d.Past:
		text = d.pastRolloutsText(style)
	case d.Count() == 0:
		text = d.belowTableText(record, style)
	case d.NoHeaders:
		return d.tableText(record, style)
	case d.Count() == 1 && !d.ShowLabels:
		return d.singlePoolText(style)
	default:
		text = d.tableText(record, style) + d.belowTableText(record, style)
	}

	// A row has room for one finding, but the summary counts them all.
	if remainder := record.Remainder(d.Findings()); remainder != "" {
		text += "\n" + style.Wrap(remainder, "", "") + "\n"
	}
	return text
}

// belowTableText returns the findings that belong to no pool. -o wide adds those of each pool, and all
// abnormal conditions and Events.
func (d *Explain) belowTableText(record *said.Record, style display.Style) string {
	if !style.Wide {
		return d.runFindingsText(record, style)
	}
	return d.allPoolObservations(record, style) + d.observationsOutsidePools(style) + findingsBelow(record, d.Findings(), d.NotEvaluated(), style)
}

// singlePoolText returns one pool's page.
func (d *Explain) singlePoolText(style display.Style) string {
	l := d.linesInReportOrder()[0]
	record := l.pageRecord(style)
	if !style.Wide {
		return l.pageWithFindings(record, style) + d.runFindingsText(record, style)
	}
	return l.widePage(style) +
		observationsText(observationsTitle, l.otherObservations(), record, l.now, style) +
		d.observationsOutsidePools(style) +
		l.details(record, style) +
		findingsBelow(record, d.Findings(), d.NotEvaluated(), style)
}

func (l *Line) widePage(style display.Style) string {
	if page, known := l.page(); known {
		return layOutPage(style, page.terminalSections(style))
	}
	return l.pageText(style)
}

// pageWithFindings lays out a pool's page together with its findings, so that they share its lines.
func (l *Line) pageWithFindings(record *said.Record, style display.Style) string {
	page, known := l.page()
	if !known { // a stored report has the page only as text
		return l.pageText(style) + "\n" + layOutPage(style, l.findingSections(record, style))
	}
	return layOutPage(style, append(page.terminalSections(style), l.findingSections(record, style)...))
}

// details returns what -o wide adds to the page. A pool without a status has none.
func (l *Line) details(record *said.Record, style display.Style) string {
	switch page, _ := l.page(); {
	case page.manifest != nil:
		return ""
	case l.nodePool != nil:
		return "\n" + nodePoolDetails(l.nodePool, record, style)
	case l.clusterPool != nil:
		return "\n" + clusterPoolDetails(l.clusterPool, record, style)
	}
	return ""
}

// fewUnread is how many unreadable parts of the input are listed. More are only counted.
const fewUnread = 2

// runFindingsText returns the findings and "not evaluated" notes that belong to no pool.
func (d *Explain) runFindingsText(record *said.Record, style display.Style) string {
	findings, missing := document.Pointers(d.Result.Findings), d.Result.NotEvaluated
	isUnread := func(n model.NotEvaluated) bool { return n.ID == "unreadable-file" }
	unread := lists.Filter(missing, isUnread)
	if len(unread) <= fewUnread || style.Complete {
		return findingsBelow(record, findings, missing, style)
	}
	sum := display.Count(len(unread), "part") + " of the input were not read, so pools may be missing; -o wide lists them. The first: " + display.Clean(unread[0].Because)
	return "\n" + style.Wrap(sum, "", "") + "\n" + findingsBelow(record, findings, slices.DeleteFunc(slices.Clone(missing), isUnread), style)
}

// findingsBelow returns a blank line and the findings, or "" if there are none.
func findingsBelow(record *said.Record, findings []*model.Finding, missing []model.NotEvaluated, style display.Style) string {
	if len(findings) == 0 && len(missing) == 0 {
		return ""
	}
	return "\n" + document.FindingsTextAfter(record, findings, missing, style)
}

// Mermaid draws how the state of each pool was decided.
func (d *Explain) Mermaid() string {
	return flowchart.Mermaid(d.sortedNodePools(), d.ClusterPools, stateOrder)
}
