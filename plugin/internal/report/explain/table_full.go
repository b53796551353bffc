package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// fullLayout returns the table for pipes and -o wide, which drops no column to fit the terminal.
//
// Scripts use --no-headers and select columns by position, so a column that a later release added must go
// last for them. With headers, it stands where people expect it.
func (t table) fullLayout() string {
	columns := t.columnsWithHeaders
	if t.report.NoHeaders {
		columns = t.columnsForScripts
	}
	return display.FormatTable(t.fill(columns()...), t.style, !t.report.NoHeaders)
}

func (t table) columnsWithHeaders() []column {
	onTerminal := t.style.Width > 0
	// LABELS must be the last column, as in kubectl, so SIZE and SOURCE cannot be combined with it.
	describesManifests := !t.report.ShowLabels && allManifests(t.lines)

	return slices.Concat(
		t.nameColumns(t.mixesNodePoolsAndOthers() || kindsShareName(t.lines)),
		[]column{newColumn("HEALTH", t.healthCell)},
		t.stateColumns(),
		[]column{t.onUpgradeColumn()},
		t.issueColumns(),
		t.wideColumns(),
		[]column{
			textColumn("READY", readyText).onlyIf(onTerminal),
			newColumn("SINCE", ageCell).onlyIf(onTerminal),
			textColumn("CAUSE", t.fullCauseText),
			t.labelsColumn(),
			textColumn("SIZE", sizeText).onlyIf(describesManifests),
			textColumn("SOURCE", sourceText).onlyIf(describesManifests),
		},
	)
}

func (t table) columnsForScripts() []column {
	return slices.Concat(
		t.nameColumns(t.mixesNodePoolsAndOthers()),
		t.stateColumns(),
		t.issueColumns(),
		t.wideColumns(),
		[]column{
			t.labelsColumn(),
			t.onUpgradeColumn(),
			newColumn("HEALTH", t.healthCell),
			textColumn("CAUSE", t.fullCauseText),
		},
	)
}

func (t table) mixesNodePoolsAndOthers() bool { return t.hasNodePools && t.hasClusterAPIPools }

// kindsShareName reports whether only the kind tells two pools apart, as when a control plane and a
// MachineDeployment are both named after their cluster.
func kindsShareName(lines []*Line) bool {
	sameName := lists.GroupBy(lines, func(l *Line) [3]string { return [3]string{l.Context, l.Namespace, l.Name} })
	return slices.ContainsFunc(sameName, func(same []*Line) bool {
		return slices.ContainsFunc(same, func(l *Line) bool { return l.Kind != same[0].Kind })
	})
}

func (t table) nameColumns(showsKind bool) []column {
	return []column{
		newColumn("CONTEXT", contextCell).onlyIf(t.report.Contexts),
		newColumn("NAMESPACE", namespaceCell),
		textColumn("KIND", func(l *Line) string { return l.Kind }).onlyIf(showsKind),
		newColumn("NAME", t.nameCell),
		newColumn("CLUSTER", clusterCell),
	}
}

// stateColumns shows the hash of the ignition payload if there are NodePools. VERSION then moves to -o wide.
func (t table) stateColumns() []column {
	return []column{
		textColumn("STATE", t.stateText),
		textColumn("PAYLOAD", func(l *Line) string { return l.Payload }).onlyIf(t.hasNodePools),
		newColumn("VERSION", versionCell).onlyIf(!t.hasNodePools),
		textColumn("ROLLOUT", func(l *Line) string { return l.Rollout }),
	}
}

func (t table) issueColumns() []column {
	return []column{
		newColumn("ISSUES", func(l *Line) display.Cell { return issuesCell(t.style, l) }),
		newColumn("WORST", func(l *Line) display.Cell { return display.Cell{Text: worstRule(l), Paint: t.style.Faint} }),
	}
}

func (t table) wideColumns() []column {
	if !t.style.Wide {
		return nil
	}
	return []column{
		newColumn("VERSION", versionCell).onlyIf(t.hasNodePools),
		textColumn("OPERATOR", func(l *Line) string { return operatorText(l.operatorGeneration) }).onlyIf(t.hasNodePools),
		textColumn("PLATFORM", func(l *Line) string { return l.platform }).onlyIf(t.hasNodePools),
		textColumn("UPGRADE", func(l *Line) string { return l.upgradeType }),
		textColumn("CANDIDATES", func(l *Line) string { return candidatesText(l.candidates) }),
	}
}

// stateText returns the STATE cell. Without headers it is the plain state, on which scripts rely.
func (t table) stateText(l *Line) string {
	if t.report.NoHeaders || !l.IsNodePool() {
		return l.State
	}
	return secretsText(l)
}

// causeWidth limits the CAUSE column of the full table.
const causeWidth = 100

func (t table) fullCauseText(l *Line) string {
	if t.style.Wide {
		return l.controllerCauseText()
	}
	return display.WithoutEnd(display.Clean(l.controllerCauseText()), causeWidth)
}
