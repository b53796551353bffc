package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// tableText lists the pools. A terminal gets the few columns that fit it; pipes and -o wide get all.
func (d *Explain) tableText(style display.Style) string {
	t := table{d, d.sortedLines(), style}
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
	for _, line := range d.footer(t.lines, style) {
		text += "\n" + style.Wrap(line, "", "") + "\n"
	}
	return text
}

// table formats the pools of a report in one of three layouts.
type table struct {
	*Explain
	lines []*Line
	style display.Style
}

// column describes a column that a layout may show.
type column struct {
	title     string
	cell      func(*Line) display.Cell
	shown     bool
	dropOrder int
}

const neverDropped = 0

// newColumn returns a column that is always shown.
func newColumn(title string, cell func(*Line) display.Cell) column {
	return column{title: title, cell: cell, shown: true, dropOrder: neverDropped}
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

// columns fills the shown columns with the cells of all pools.
func (t table) columns(all ...column) []*display.Column {
	var out []*display.Column
	for _, c := range all {
		if c.shown {
			out = append(out, display.ColumnOf(c.title, c.dropOrder, t.lines, c.cell))
		}
	}
	return out
}

// causeWidth limits the CAUSE column of the full table.
const causeWidth = 100

// fullLayout returns the table with all columns, whatever the width. Scripts select columns by
// position, so new columns go last with --no-headers. That is why some titles appear twice.
func (t table) fullLayout() string {
	nodePools, clusterPools := t.hasPoolKinds()
	wide, headers := t.style.Wide, !t.NoHeaders
	onTerminal := headers && t.style.Width > 0
	// LABELS must be the last column, as in kubectl, so SIZE and SOURCE cannot be combined with it.
	ofManifests := headers && !t.ShowLabels && allManifests(t.lines)
	cause := func(l *Line) string {
		if wide {
			return l.briefCause()
		}
		return display.WithoutEnd(display.Clean(l.briefCause()), causeWidth)
	}
	columns := t.columns(
		newColumn("CONTEXT", contextCell).onlyIf(t.Contexts),
		newColumn("NAMESPACE", namespaceCell),
		newColumn("KIND", display.Uncolored(func(l *Line) string { return l.Kind })).onlyIf(nodePools && clusterPools),
		newColumn("NAME", t.nameCell),
		newColumn("CLUSTER", clusterCell),
		newColumn("HEALTH", t.healthCell).onlyIf(headers),
		newColumn("STATE", display.Uncolored(t.stateText)),
		newColumn("PAYLOAD", display.Uncolored(func(l *Line) string { return l.Payload })).onlyIf(nodePools),
		newColumn("VERSION", versionCell).onlyIf(!nodePools),
		newColumn("ROLLOUT", display.Uncolored(func(l *Line) string { return l.Rollout })),
		newColumn("ON-UPGRADE", display.Uncolored(upgradeText)).onlyIf(headers && t.anyRollsOnUpgrade()),
		newColumn("ISSUES", func(l *Line) display.Cell { return issuesCell(t.style, l) }),
		newColumn("WORST", func(l *Line) display.Cell { return display.Cell{Text: worstRule(l.findings), Paint: t.style.Faint} }),
		newColumn("VERSION", versionCell).onlyIf(wide && nodePools),
		newColumn("OPERATOR", display.Uncolored(func(l *Line) string { return operatorText(l.operatorGeneration) })).onlyIf(wide && nodePools),
		newColumn("PLATFORM", display.Uncolored(func(l *Line) string { return l.platform })).onlyIf(wide && nodePools),
		newColumn("UPGRADE", display.Uncolored(func(l *Line) string { return l.upgradeType })).onlyIf(wide),
		newColumn("CANDIDATES", display.Uncolored(func(l *Line) string { return candidatesText(l.candidates) })).onlyIf(wide),
		newColumn("READY", display.Uncolored(readyText)).onlyIf(onTerminal),
		newColumn("AGE", ageCell).onlyIf(onTerminal),
		newColumn("LABELS", labelsCell).onlyIf(!headers && t.ShowLabels),
		newColumn("ON-UPGRADE", display.Uncolored(upgradeText)).onlyIf(!headers && t.anyRollsOnUpgrade()),
		newColumn("HEALTH", t.healthCell).onlyIf(!headers),
		newColumn("CAUSE", display.Uncolored(cause)),
		newColumn("LABELS", labelsCell).onlyIf(headers && t.ShowLabels),
		newColumn("SIZE", display.Uncolored(sizeText)).onlyIf(ofManifests),
		newColumn("SOURCE", display.Uncolored(sourceText)).onlyIf(ofManifests),
	)
	return display.FormatTable(columns, t.style, headers)
}

// manifestLayout returns the terminal table for pools without a status: their spec and source file.
func (t table) manifestLayout() string {
	hasIssues := slices.ContainsFunc(t.lines, func(l *Line) bool { return issueText(l) != "" })
	columns := t.columns(append(t.identityColumns(),
		newColumn("SIZE", display.Uncolored(sizeText)),
		newColumn("VERSION", versionCell).withDropOrder(1),
		newColumn("ON-UPGRADE", display.Uncolored(upgradeText)).onlyIf(t.anyRollsOnUpgrade()),
		newColumn("ISSUE", display.Uncolored(func(l *Line) string { return cmp.Or(issueText(l), "-") })).onlyIf(hasIssues),
		newColumn("LABELS", labelsCell).onlyIf(t.ShowLabels),
	)...)
	columns, room := t.makeRoom(columns, "SOURCE", t.longest(sourceText))
	source := func(l *Line) string { return display.WithoutStart(display.Clean(sourceText(l)), room) }
	columns = append(columns, t.columns(newColumn("SOURCE", display.Uncolored(source)).onlyIf(room > 0))...)
	return display.FormatTable(columns, t.style, true)
}

// widthWithSecrets is the terminal width from which the SECRETS column is never dropped.
const widthWithSecrets = 60

// briefLayout returns the terminal table. If the cause of a Stuck or Degraded pool does not fit into
// its cell, it is shown below the row. Other causes are shortened.
func (t table) briefLayout() string {
	nodePools, _ := t.hasPoolKinds()
	secretsDropOrder := neverDropped
	if t.style.Width < widthWithSecrets {
		secretsDropOrder = 5
	}

	columns := t.columns(append(t.identityColumns(),
		newColumn("HEALTH", t.healthCell),
		newColumn("READY", display.Uncolored(readyText)).withDropOrder(2),
		newColumn("AGE", ageCell).withDropOrder(3),
		newColumn("SECRETS", display.Uncolored(secretsText)).onlyIf(nodePools).withDropOrder(secretsDropOrder),
		newColumn("ON-UPGRADE", display.Uncolored(upgradeText)).onlyIf(t.anyRollsOnUpgrade()),
		newColumn("LABELS", labelsCell).onlyIf(t.ShowLabels),
	)...)

	// The cause matters most, so other columns are dropped until it has a third of the line.
	columns, room := t.makeRoom(columns, "CAUSE", min(t.longest(causeText), t.style.Width/3))
	isBelowRow := func(l *Line) bool { return l.Failing() && !l.plainCause().fits(room) }
	cause := func(l *Line) string {
		if isBelowRow(l) {
			return ""
		}
		return shortenedCause(l, room)
	}
	columns = append(columns, t.columns(newColumn("CAUSE", display.Uncolored(cause)).onlyIf(room > 0))...)

	header, body, _ := strings.Cut(display.FormatTable(columns, t.style, true), "\n")
	rows := strings.Split(body, "\n")
	for i, l := range t.lines {
		if isBelowRow(l) {
			rows[i] += "\n" + t.style.Wrap(display.WithoutMiddle(display.Clean(causeText(l)), quoteLength), "  ", "  ")
		}
	}
	return header + "\n" + strings.Join(rows, "\n")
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
		namespaceDropOrder = 1
	}
	return []column{
		newColumn("CONTEXT", contextCell).onlyIf(t.Contexts),
		newColumn("NAMESPACE", namespaceCell).withDropOrder(namespaceDropOrder),
		newColumn("NAME", name),
		newColumn("CLUSTER", clusterCell).withDropOrder(4),
	}
}

func (t table) showsSecrets() bool {
	nodePools, _ := t.hasPoolKinds()
	return nodePools && !allManifests(t.lines) && t.style.Width >= widthWithSecrets
}

func (t table) poolsDifferIn(value func(*Line) string) bool {
	return len(lists.Distinct(lists.Map(t.lines, value))) > 1
}

// hasDuplicateNames reports whether two pools agree in kind, name and the given value.
func hasDuplicateNames(lines []*Line, value func(*Line) string) bool {
	keys := lists.Map(lines, func(l *Line) [3]string { return [3]string{l.Kind, l.Name, value(l)} })
	return len(lists.Distinct(keys)) < len(keys)
}

func (t table) anyRollsOnUpgrade() bool {
	return slices.ContainsFunc(t.lines, func(l *Line) bool { return upgradeText(l) != "-" })
}

func allManifests(lines []*Line) bool {
	return !slices.ContainsFunc(lines, func(l *Line) bool { return l.Reason() != health.Manifest })
}

// shortKind returns the short name of a kind, as in md/NAME.
func shortKind(kind string) string {
	short := map[string]string{"NodePool": "np", "MachineDeployment": "md", "MachinePool": "mp", "KubeadmControlPlane": "kcp"}
	return cmp.Or(short[kind], strings.ToLower(kind))
}

func contextCell(l *Line) display.Cell   { return display.Cell{Text: l.Context} }
func namespaceCell(l *Line) display.Cell { return display.Cell{Text: l.Namespace} }
func clusterCell(l *Line) display.Cell   { return display.Cell{Text: l.Cluster} }
func versionCell(l *Line) display.Cell   { return display.Cell{Text: l.Release} }
func ageCell(l *Line) display.Cell       { return display.Cell{Text: cmp.Or(age(l.Since, l.now), "-")} }
func labelsCell(l *Line) display.Cell    { return display.Cell{Text: labelsText(l.object)} }

func (t table) nameCell(l *Line) display.Cell { return display.Cell{Text: l.Name, Paint: t.style.Bold} }

func (t table) healthCell(l *Line) display.Cell {
	return display.Cell{Text: string(l.Health), Paint: paintHealth(t.style, l.Health)}
}

// sourceText returns the file of a manifest, or its context, which is set if several folders define the
// same name.
func sourceText(l *Line) string {
	file := ""
	if l.object != nil {
		file = l.object.Origin.File
	}
	return cmp.Or(l.Context, file, "-")
}

func sizeText(l *Line) string {
	if l.object == nil {
		return countText(l.Desired)
	}
	return sizeOf(l.object).brief()
}

// readyText returns "AVAILABLE/DESIRED".
func readyText(l *Line) string {
	if l.Available == nil && l.Desired == nil {
		return "-"
	}
	return countText(l.Available) + "/" + countText(l.Desired)
}

func countText(n *int) string {
	if n == nil {
		return "?"
	}
	return fmt.Sprint(*n)
}

// stateText returns the STATE cell. Without headers it is the plain state, on which scripts rely.
func (t table) stateText(l *Line) string {
	if t.NoHeaders || !l.IsNodePool() {
		return l.State
	}
	return secretsText(l)
}

// showsOneOfSeveralStates reports whether the input allows several states (candidates), and the line
// shows only the first, with a footnote mark.
func (l *Line) showsOneOfSeveralStates() bool {
	return len(l.candidates) > 1 && l.secretState == string(l.candidates[0])+secretstate.Mark
}

func secretsText(l *Line) string {
	if !l.IsNodePool() {
		return "-"
	}
	return cmp.Or(l.secretState, StateText(l.State))
}

// StateText returns a state for text output, which says "unknown" for Undetermined.
func StateText(state string) string {
	if state == string(nodepool.Undetermined) {
		return "unknown"
	}
	return state
}

// issueText names the worst error or warning that does not repeat the cause.
func issueText(l *Line) string {
	for _, f := range l.findings {
		restatesCause := l.Failing() && slices.Contains(rulesRestatingCause, f.Rule)
		if f.Suppressed == nil && f.Severity != model.Info && !restatesCause {
			return string(f.Severity) + " " + f.Rule
		}
	}
	return ""
}
