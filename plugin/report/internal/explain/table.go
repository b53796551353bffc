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

// table lists the pools. A terminal gets the few columns that fit it; pipes and -o wide get all.
func (d *Explain) table(style display.Style) string {
	t := table{d, d.lines(), style}
	var text string
	switch {
	case d.NoHeaders:
		return t.full()
	case style.Wide, style.Width == 0:
		text = t.full()
	case allManifests(t.lines):
		text = t.manifests()
	default:
		text = t.brief()
	}
	for _, line := range d.footer(t.lines, style) {
		text += "\n" + style.Wrap(line, "", "") + "\n"
	}
	return text
}

type table struct {
	*Explain
	lines []*Line
	style display.Style
}

// column is one that a table may have. That of the highest rank gives way first, and rank 0 stays.
type column struct {
	title string
	rank  int
	shown bool
	cell  func(*Line) display.Cell
}

func (t table) columns(all ...column) []*display.Column {
	var out []*display.Column
	for _, c := range all {
		if c.shown {
			out = append(out, display.ColumnOf(c.title, c.rank, t.lines, c.cell))
		}
	}
	return out
}

// causeWidth bounds the cause where no terminal does.
const causeWidth = 100

// full has all columns, whatever the width. Scripts count them, so each keeps its released position.
func (t table) full() string {
	nodePools, clusterPools := t.kinds()
	wide, headers := t.style.Wide, !t.NoHeaders
	onTerminal := headers && t.style.Width > 0
	// Labels are last, as in kubectl, so no column can be added with them.
	ofManifests := headers && !t.ShowLabels && allManifests(t.lines)
	cause := func(l *Line) string {
		if wide {
			return l.briefCause()
		}
		return display.WithoutEnd(display.Clean(l.briefCause()), causeWidth)
	}
	columns := t.columns(
		column{"CONTEXT", 0, t.Contexts, contextCell},
		column{"NAMESPACE", 0, true, namespaceCell},
		column{"KIND", 0, nodePools && clusterPools, display.Plainly(func(l *Line) string { return l.Kind })},
		column{"NAME", 0, true, t.nameCell},
		column{"CLUSTER", 0, true, clusterCell},
		column{"HEALTH", 0, headers, t.healthCell},
		column{"STATE", 0, true, display.Plainly(t.stateText)},
		column{"PAYLOAD", 0, nodePools, display.Plainly(func(l *Line) string { return l.Payload })},
		column{"VERSION", 0, !nodePools, versionCell},
		column{"ROLLOUT", 0, true, display.Plainly(func(l *Line) string { return l.Rollout })},
		column{"ON-UPGRADE", 0, headers && t.upgraded(), display.Plainly(upgradeText)},
		column{"ISSUES", 0, true, func(l *Line) display.Cell { return issuesCell(t.style, l) }},
		column{"WORST", 0, true, func(l *Line) display.Cell { return display.Cell{Text: worstRule(l.findings), Paint: t.style.Faint} }},
		column{"VERSION", 0, wide && nodePools, versionCell},
		column{"OPERATOR", 0, wide && nodePools, display.Plainly(func(l *Line) string { return operatorText(l.generation) })},
		column{"PLATFORM", 0, wide && nodePools, display.Plainly(func(l *Line) string { return l.platform })},
		column{"UPGRADE", 0, wide, display.Plainly(func(l *Line) string { return l.upgrade })},
		column{"CANDIDATES", 0, wide, display.Plainly(func(l *Line) string { return candidatesText(l.candidates) })},
		column{"READY", 0, onTerminal, display.Plainly(readyText)},
		column{"AGE", 0, onTerminal, ageCell},
		column{"LABELS", 0, !headers && t.ShowLabels, labelsCell},
		column{"ON-UPGRADE", 0, !headers && t.upgraded(), display.Plainly(upgradeText)},
		column{"HEALTH", 0, !headers, t.healthCell},
		column{"CAUSE", 0, true, display.Plainly(cause)},
		column{"LABELS", 0, headers && t.ShowLabels, labelsCell},
		column{"SIZE", 0, ofManifests, display.Plainly(sizeText)},
		column{"SOURCE", 0, ofManifests, display.Plainly(sourceText)},
	)
	return display.Aligned(columns, t.style, headers)
}

// manifests is for a terminal. It says what is asked for and where, since there is no state to show.
func (t table) manifests() string {
	hasIssues := slices.ContainsFunc(t.lines, func(l *Line) bool { return issueText(l) != "" })
	columns := t.columns(append(t.identity(),
		column{"SIZE", 0, true, display.Plainly(sizeText)},
		column{"VERSION", 1, true, versionCell},
		column{"ON-UPGRADE", 0, t.upgraded(), display.Plainly(upgradeText)},
		column{"ISSUE", 0, hasIssues, display.Plainly(func(l *Line) string { return cmp.Or(issueText(l), "-") })},
		column{"LABELS", 0, t.ShowLabels, labelsCell},
	)...)
	return t.withLast(columns, "SOURCE", t.longest(sourceText), func(l *Line, room int) string {
		return display.WithoutStart(display.Clean(sourceText(l)), room)
	})
}

// widthWithSecrets is the width from which other columns give way to the secret state.
const widthWithSecrets = 80

// brief is for a terminal. Each pool has one line; its page and -o wide have the whole cause.
func (t table) brief() string {
	nodePools, _ := t.kinds()
	secretsRank := 0
	if t.style.Width < widthWithSecrets {
		secretsRank = 5
	}

	columns := t.columns(append(t.identity(),
		column{"HEALTH", 0, true, t.healthCell},
		column{"READY", 2, true, display.Plainly(readyText)},
		column{"AGE", 3, true, ageCell},
		column{"SECRETS", secretsRank, nodePools, display.Plainly(secretsText)},
		column{"ON-UPGRADE", 0, t.upgraded(), display.Plainly(upgradeText)},
		column{"LABELS", 0, t.ShowLabels, labelsCell},
	)...)

	// The cause is why people look at the table, so other columns give way until it has a third of the line.
	return t.withLast(columns, "CAUSE", min(t.longest(causeText), t.style.Width/3), cutCause)
}

func (t table) longest(text func(*Line) string) int {
	return display.ColumnOf("", 0, t.lines, display.Plainly(text)).Width()
}

// leastRoom is the width below which a text that is cut says nothing.
const leastRoom = 10

// withLast drops columns until a last one has the room that it wants, and cuts its texts to
// the room that it gets.
func (t table) withLast(columns []*display.Column, title string, wanted int, text func(l *Line, room int) string) string {
	if wanted == 0 {
		return display.Aligned(columns, t.style, true)
	}
	wanted = max(wanted, len(title))

	fitted := display.Fit(columns, max(t.style.Width-wanted-display.ColumnGap, 1))
	room := t.style.Width - display.TableWidth(fitted) - display.ColumnGap
	if room < min(wanted, leastRoom) {
		return display.Aligned(columns, t.style, true)
	}

	cell := func(l *Line) display.Cell { return display.Cell{Text: text(l, room)} }
	return display.Aligned(append(fitted, t.columns(column{title, 0, true, cell})...), t.style, true)
}

// identity are the columns that name a pool on a terminal. The kind is shown only where pools differ in it.
func (t table) identity() []column {
	name := t.nameCell
	if t.differ(func(l *Line) string { return l.Kind }) {
		name = func(l *Line) display.Cell {
			return display.Cell{Text: shortKind(l.Kind) + "/" + l.Name, Paint: t.style.Bold}
		}
	}

	// One namespace for all is the last thing to give way to the secret state.
	namespaceRank := 0
	if t.showsSecrets() && !t.differ(func(l *Line) string { return l.Namespace }) {
		namespaceRank = 1
	}
	return []column{
		{"CONTEXT", 0, t.Contexts, contextCell},
		{"NAMESPACE", namespaceRank, true, namespaceCell},
		{"NAME", 0, true, name},
		{"CLUSTER", 4, true, clusterCell},
	}
}

func (t table) showsSecrets() bool {
	nodePools, _ := t.kinds()
	return nodePools && !allManifests(t.lines) && t.style.Width >= widthWithSecrets
}

func (t table) differ(value func(*Line) string) bool {
	return len(lists.Distinct(lists.Map(t.lines, value))) > 1
}

// ambiguous reports whether two pools have the same kind, name and value.
func ambiguous(lines []*Line, value func(*Line) string) bool {
	keys := lists.Map(lines, func(l *Line) [3]string { return [3]string{l.Kind, l.Name, value(l)} })
	return len(lists.Distinct(keys)) < len(keys)
}

func (t table) upgraded() bool {
	return slices.ContainsFunc(t.lines, func(l *Line) bool { return upgradeText(l) != "-" })
}

func allManifests(lines []*Line) bool {
	return !slices.ContainsFunc(lines, func(l *Line) bool { return l.Reason() != health.Manifest })
}

// shortKind names a kind as the command takes it.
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

// sourceText is the file of a manifest. Its context says more where several define its name.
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

// readyText is the available machines of those that are wanted.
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

// stateText leaves scripts the released state.
func (t table) stateText(l *Line) string {
	if t.NoHeaders || !l.IsNodePool() {
		return l.State
	}
	return secretsText(l)
}

// marked reports whether the line names the ordinary one of several states.
func (l *Line) marked() bool {
	return len(l.candidates) > 1 && l.secrets == string(l.candidates[0])+secretstate.Mark
}

func secretsText(l *Line) string {
	if !l.IsNodePool() {
		return "-"
	}
	return cmp.Or(l.secrets, StateText(l.State))
}

// StateText is a state for people. Programs get Undetermined, as released.
func StateText(state string) string {
	if state == string(nodepool.Undetermined) {
		return "unknown"
	}
	return state
}

// issueText names the worst error or warning that the cause does not tell of.
func issueText(l *Line) string {
	for _, f := range l.findings {
		told := l.Failing() && slices.Contains(toldByCause, f.Rule)
		if f.Suppressed == nil && f.Severity != model.Info && !told {
			return string(f.Severity) + " " + f.Rule
		}
	}
	return ""
}
