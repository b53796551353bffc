package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// briefLayout returns the table for a terminal. The cause of a Stuck or Degraded pool goes below its row if
// it does not fit into its cell. Other causes are shortened:
//
//	NAMESPACE   NAME             HEALTH        SECRETS             CAUSE
//	apps        md/shop-web      Stuck         -
//	  budget prod/basket blocks a drain
//	clusters    np/frozen        Suspended     NewRollout          it is paused (...
func (t table) briefLayout() string {
	secretsDropOrder := neverDropped
	if t.style.Width < widthWithSecrets {
		secretsDropOrder = droppedFirst
	}

	columns := t.fill(append(t.identityColumns(),
		newColumn("HEALTH", t.healthCell),
		textColumn("READY", readyText).withDropOrder(droppedFourth),
		newColumn("AGE", ageCell).withDropOrder(droppedThird),
		textColumn("SECRETS", secretsText).onlyIf(t.hasNodePools).withDropOrder(secretsDropOrder),
		t.onUpgradeColumn(),
		t.labelsColumn(),
	)...)

	// The cause matters most, so other columns are dropped until it has a third of the line.
	columns, room := t.makeRoom(columns, "CAUSE", min(t.longest(causeText), t.style.Width/3))
	if room > 0 {
		cause := textColumn("CAUSE", func(l *Line) string { return causeInCell(l, room) })
		columns = append(columns, t.fill(cause)...)
	}

	header, body, _ := strings.Cut(display.FormatTable(columns, t.style, true), "\n")
	rows := strings.Split(body, "\n")
	for i, l := range t.lines {
		if causeGoesBelowRow(l, room) {
			rows[i] += "\n" + t.style.Wrap(display.WithoutMiddle(display.Clean(causeText(l)), quoteLength), "  ", "  ")
		}
	}
	return header + "\n" + strings.Join(rows, "\n")
}

// widthWithSecrets is the terminal width from which the SECRETS column is never dropped.
const widthWithSecrets = 60

func causeGoesBelowRow(l *Line, room int) bool { return l.Failing() && !l.preferredCause().fits(room) }

func causeInCell(l *Line, room int) string {
	if causeGoesBelowRow(l, room) {
		return ""
	}
	return shortenedCause(l, room)
}

// manifestLayout returns the terminal table for pools without a status: their spec and source file.
func (t table) manifestLayout() string {
	hasIssues := slices.ContainsFunc(t.lines, func(l *Line) bool { return issueText(l) != "" })
	columns := t.fill(append(t.identityColumns(),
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
func (t table) identityColumns() []column {
	name := t.nameCell
	if t.poolsDifferIn(func(l *Line) string { return l.Kind }) {
		name = func(l *Line) display.Cell {
			return display.Cell{Text: shortKind(l.Kind) + "/" + l.Name, Paint: t.style.Bold}
		}
	}

	// If all pools are in one namespace, that column may be dropped, last, to make room for SECRETS.
	namespaceDropOrder := neverDropped
	if t.showsSecrets() && !t.poolsDifferIn(func(l *Line) string { return l.Namespace }) {
		namespaceDropOrder = droppedLast
	}
	return []column{
		newColumn("CONTEXT", contextCell).onlyIf(t.report.Contexts),
		newColumn("NAMESPACE", namespaceCell).withDropOrder(namespaceDropOrder),
		newColumn("NAME", name),
		newColumn("CLUSTER", clusterCell).withDropOrder(droppedSecond),
	}
}

func (t table) showsSecrets() bool {
	return t.hasNodePools && !allManifests(t.lines) && t.style.Width >= widthWithSecrets
}

func (t table) poolsDifferIn(value func(*Line) string) bool {
	return len(lists.Distinct(lists.Map(t.lines, value))) > 1
}
