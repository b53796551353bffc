package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// tableText lists the pools. A terminal gets the few columns that fit it; pipes and -o wide get all.
func (d *Explain) tableText(style display.Style) string {
	t := table{report: d, lines: d.sortedLines(), style: style}
	t.hasNodePools, t.hasClusterAPIPools = d.hasPoolKinds()

	var text string
	switch {
	case d.NoHeaders:
		return t.fullLayout()
	case style.Wide, style.Width == 0:
		text = t.fullLayout()
	case allManifests(t.lines):
		text = t.manifestLayout()
	default:
		text = t.briefLayout()
	}
	text += d.stuckClustersText(style)
	for _, line := range footer(t.lines, style) {
		text += paragraphBelow(line, style)
	}

	totals := paragraphBelow(t.totalsText(), style)
	if style.Width > 0 { // On a terminal, the totals take the place of the summary on standard error.
		return text + d.belowTableText(style) + totals
	}
	return text + totals + d.belowTableText(style)
}

// table formats the pools of a report in one of three layouts.
type table struct {
	report *Explain
	// lines has one entry for each pool.
	lines []*Line
	style display.Style

	hasNodePools, hasClusterAPIPools bool
	// keepsNamespace is true if pools that the table omits are in other namespaces.
	keepsNamespace bool
}

// findingsBesidesWorst returns the pools' findings, except the one that the full layout names in each row.
func (t table) findingsBesidesWorst() []*model.Finding {
	return lists.FlatMap(t.lines, func(l *Line) []*model.Finding {
		shown := worstFinding(l)
		return lists.Filter(lists.Pointers(l.findings), func(f *model.Finding) bool { return f != shown })
	})
}

// column describes a column that a layout may show.
type column struct {
	title     string
	cell      func(*Line) display.Cell
	shown     bool
	dropOrder int
}

// The order in which a narrow terminal loses columns.
const (
	neverDropped = iota
	droppedLast
	droppedFifth
	droppedFourth
	droppedThird
	droppedSecond
	droppedFirst
)

// newColumn returns a column that is always shown.
func newColumn(title string, cell func(*Line) display.Cell) column {
	return column{title: title, cell: cell, shown: true, dropOrder: neverDropped}
}

// textColumn is newColumn for cells without color.
func textColumn(title string, text func(*Line) string) column {
	return newColumn(title, display.Uncolored(text))
}

func (c column) onlyIf(shown bool) column {
	c.shown = shown
	return c
}

// withDropOrder lets a narrow terminal drop the column. The highest order is dropped first.
func (c column) withDropOrder(order int) column {
	c.dropOrder = order
	return c
}

// fill returns the shown columns with the cells of all pools.
func (t table) fill(all ...column) []*display.Column {
	var out []*display.Column
	for _, c := range all {
		if c.shown {
			out = append(out, display.ColumnOf(c.title, c.dropOrder, t.lines, c.cell))
		}
	}
	return out
}

func (t table) nameCell(l *Line) display.Cell { return display.Cell{Text: l.Name, Paint: t.style.Bold} }

func (t table) healthCell(l *Line) display.Cell {
	return display.Cell{Text: string(l.Health), Paint: paintHealth(t.style, l.Health)}
}

// onUpgradeColumn is shown if the controller upgrade that --upgrade names may roll any pool.
func (t table) onUpgradeColumn() column {
	anyMayRoll := slices.ContainsFunc(t.lines, func(l *Line) bool { return upgradeText(l) != "-" })
	return textColumn("ON-UPGRADE", upgradeText).onlyIf(anyMayRoll)
}

func (t table) labelsColumn() column {
	return newColumn("LABELS", labelsCell).onlyIf(t.report.ShowLabels)
}

// allManifests reports whether no pool has a status, as when the input is a git repository.
func allManifests(lines []*Line) bool {
	return !slices.ContainsFunc(lines, func(l *Line) bool { return l.Reason() != health.Manifest })
}
