package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// briefLayout returns the table for a terminal:
//
//	NAME       HEALTH        UP-TO-DATE   READY   SINCE   CAUSE
//	shop-web   Stuck         3/6          6/6     47m
//	  budget payments/ledger blocks a drain
//	shop-api   Progressing   13/30        30/30   49m     spec.template.spec.vers...
func (t table) briefLayout() string {
	header, rows := t.briefRows()
	return header + "\n" + strings.Join(rows, "\n") + "\n"
}

// briefRows returns one text for each pool: its row, and below it what the row has no room for.
func (t table) briefRows() (header string, rows []string) {
	columns, causeWidth := t.briefColumns()
	showsProgress := hasColumn(columns, upToDateTitle)

	lines := tableLines(columns, t.style)
	header, rows = lines[0], lines[1:]
	for i, l := range t.lines {
		if !showsProgress && l.Rolling && l.UpToDate != nil && !l.editPending {
			rows[i] += "\n  " + upToDateText(l) + " up to date"
		}
		if causeGoesBelowRow(l, causeWidth) {
			rows[i] += "\n" + t.style.Wrap(display.WithoutMiddle(display.Clean(causeText(l)), quoteLength), "  ", "  ")
		}
		if l.Obstacle != nil {
			rows[i] += "\n" + t.style.Wrap(display.WithoutMiddle(display.Clean(l.Obstacle.Brief), quoteLength), "  ", "  ")
		}
	}
	return header, rows
}

const (
	upToDateTitle = "UP-TO-DATE"
	readyTitle    = "READY"
)

// briefColumns returns the columns that fit the terminal. causeWidth is zero if CAUSE is not among them.
func (t table) briefColumns() (columns []*display.Column, causeWidth int) {
	secretsDropOrder := neverDropped
	if t.style.Width < widthWithSecrets {
		secretsDropOrder = droppedFirst
	}
	namespaceDropOrder := droppedThird
	if t.keepsNamespace || t.poolsDifferIn(func(l *Line) string { return l.Namespace }) {
		namespaceDropOrder = neverDropped
	}

	all := t.fill(append(t.identityColumns(namespaceDropOrder),
		newColumn("HEALTH", t.healthCell),
		textColumn(upToDateTitle, upToDateText).withDropOrder(droppedLast),
		textColumn(readyTitle, readyText).withDropOrder(droppedFifth),
		newColumn("SINCE", ageCell).withDropOrder(droppedFourth),
		textColumn("SECRETS", secretsText).onlyIf(slices.ContainsFunc(t.lines, (*Line).IsNodePool)).withDropOrder(secretsDropOrder),
		t.onUpgradeColumn(),
		t.labelsColumn(),
	)...)

	// CAUSE gets a third of the line, unless that would cost the counts of machines or all its cells are empty.
	kept, room := t.makeRoom(all, "CAUSE", min(t.longest(causeText), t.style.Width/3))
	cause := func(l *Line) string { return causeInCell(l, room) }
	if room > 0 && hasColumn(kept, readyTitle) && slices.ContainsFunc(t.lines, func(l *Line) bool { return cause(l) != "" }) {
		return append(kept, t.fill(textColumn("CAUSE", cause))...), room
	}
	return display.Fit(all, t.style.Width), 0
}

func hasColumn(columns []*display.Column, title string) bool {
	return slices.ContainsFunc(columns, func(c *display.Column) bool { return c.Title() == title })
}

// tableLines returns the header and then the rows.
func tableLines(columns []*display.Column, s display.Style) []string {
	return strings.Split(strings.TrimSuffix(display.FormatTable(columns, s, true), "\n"), "\n")
}

// widthWithSecrets is the terminal width from which the SECRETS column is never dropped.
const widthWithSecrets = 60

// causeGoesBelowRow is true if a cause does not fit its cell, and matters too much to be shortened. An error
// matters in any pool, because it fails the command.
func causeGoesBelowRow(l *Line, room int) bool {
	errors, _, _ := model.CountBySeverity(l.findings)
	needsAttention := errors > 0 || l.Health != health.Healthy && l.Health != health.Progressing
	return needsAttention && !l.preferredCause().fits(room)
}

func causeInCell(l *Line, room int) string {
	if causeGoesBelowRow(l, room) {
		return ""
	}
	return shortenedCause(l, room)
}

// manifestLayout returns the terminal table for pools without a status: their spec and source file.
func (t table) manifestLayout() string {
	hasIssues := slices.ContainsFunc(t.lines, func(l *Line) bool { return issueText(l) != "" })
	columns := t.fill(append(t.identityColumns(neverDropped),
		textColumn("SIZE", sizeText),
		newColumn("VERSION", versionCell).withDropOrder(droppedLast),
		t.onUpgradeColumn(),
		textColumn("ISSUE", func(l *Line) string { return cmp.Or(issueText(l), "-") }).onlyIf(hasIssues),
		t.labelsColumn(),
	)...)

	columns, room := t.makeRoom(columns, "SOURCE", t.longest(sourceText))
	if room > 0 {
		source := textColumn("SOURCE", func(l *Line) string { return display.WithoutStart(display.Clean(sourceText(l)), room) })
		columns = append(columns, t.fill(source)...)
	}
	return display.FormatTable(columns, t.style, true)
}

func (t table) longest(text func(*Line) string) int {
	return display.ColumnOf("", 0, t.lines, display.Uncolored(text)).Width()
}

// minLastColumnWidth is the width below which a shortened text is useless.
const minLastColumnWidth = 10

// makeRoom drops columns until a last column with the title has wantedWidth, and returns the width that
// remains for it. If that column would be empty or too narrow, it drops none, and room is zero.
func (t table) makeRoom(columns []*display.Column, title string, wantedWidth int) (kept []*display.Column, room int) {
	if wantedWidth == 0 {
		return columns, 0
	}
	wantedWidth = max(wantedWidth, len(title))

	kept = display.Fit(columns, max(t.style.Width-wantedWidth-display.ColumnGap, 1))
	room = t.style.Width - display.TableWidth(kept) - display.ColumnGap
	if room < min(wantedWidth, minLastColumnWidth) {
		return columns, 0
	}
	return kept, room
}

// identityColumns returns the columns that name a pool on a terminal. The kind is shown only if pools
// differ in it.
func (t table) identityColumns(namespaceDropOrder int) []column {
	name := t.nameCell
	if t.poolsDifferIn(func(l *Line) string { return l.Kind }) {
		name = func(l *Line) display.Cell {
			return display.Cell{Text: shortKind(l.Kind) + "/" + l.Name, Paint: t.style.Bold}
		}
	}

	return []column{
		newColumn("CONTEXT", contextCell).onlyIf(t.report.Contexts),
		newColumn("NAMESPACE", namespaceCell).withDropOrder(namespaceDropOrder),
		newColumn("NAME", name),
		newColumn("CLUSTER", clusterCell).withDropOrder(droppedSecond),
	}
}

func (t table) poolsDifferIn(value func(*Line) string) bool {
	return len(lists.Distinct(lists.Map(t.lines, value))) > 1
}
