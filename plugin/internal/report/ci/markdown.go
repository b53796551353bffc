package ci

import (
	"fmt"
	"io"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/merge"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/renderversion"
)

// Markdown writes a section for a pull request or a job summary.
func Markdown(w io.Writer, doc document.Document, c document.Context) error {
	unsuppressed := lists.Filter(doc.Findings(), func(f *model.Finding) bool { return f.Suppressed == nil })
	suppressed := lists.Filter(doc.Findings(), func(f *model.Finding) bool { return f.Suppressed != nil })
	m := &markdown{Context: c}
	m.printf("### rollout-pin %s\n\n", escapeMarkdown(doc.Command()))
	if d, ok := doc.(*check.Check); ok {
		m.writeCheck(d)
		_, err := io.WriteString(w, m.String())
		return err
	}
	switch d := doc.(type) {
	case *explain.Explain:
		unsuppressed = m.writeExplain(d, unsuppressed)
		m.writeCounts(doc.Findings())
	case *merge.Joined:
		unsuppressed = m.writeExplain(&d.Explain, unsuppressed)
		m.writeCounts(doc.Findings())
	case *merge.Merged:
		m.writeCounts(doc.Findings())
		m.writeRestOfPlan(d.Plan, m.writePlan(d.Plan))
	case *lint.Lint:
		m.writeVerdict(lint.Verdict(d))
	case *renderversion.Render:
		m.writeVerdict(renderversion.Verdict(d))
	default:
		m.writeCounts(doc.Findings())
	}
	m.writeFindings(unsuppressed)
	m.writeNotEvaluated(doc.NotEvaluated())
	m.writeSuppressed(suppressed)
	_, err := io.WriteString(w, m.String())
	return err
}

type markdown struct {
	strings.Builder
	document.Context
}

func (m *markdown) printf(format string, args ...any) { fmt.Fprintf(m, format, args...) }

// writeCounts also counts the suppressed findings, because the tables below show them with their severity.
func (m *markdown) writeCounts(findings []*model.Finding) {
	errors, warnings, infos := model.CountBySeverity(document.Values(findings))
	counts := display.Count(errors, "error") + ", " + display.Count(warnings, "warning") + ", " + display.Count(infos, "info")
	suppressed := len(findings) - errors - warnings - infos

	switch {
	case len(findings) == 0:
		m.printf("No findings.\n")
	case suppressed == 0:
		m.printf("%s\n", counts)
	case suppressed == len(findings):
		m.printf("%s suppressed, and no others.\n", display.Count(suppressed, "finding"))
	default:
		m.printf("%s, %s suppressed\n", counts, display.Thousands(suppressed))
	}
}

func (m *markdown) writeVerdict(verdict string) {
	m.printf("**Verdict: %s**\n", escapeMarkdown(verdict))
}

const findingsHead = "| Severity | Rule | Where | Finding |\n|---|---|---|---|\n"

func (m *markdown) writeFindings(unsuppressed []*model.Finding) {
	if len(unsuppressed) == 0 {
		return
	}
	m.printf("\n%s", findingsHead)
	for _, b := range document.Blocks(unsuppressed, m.Style) {
		cells := lists.Map(document.Entries(b, m.Style), func(e document.Entry) findingCells {
			return findingCells{where: m.entryLocationCell(e), what: m.messageCell(&e.Finding)}
		})
		m.WriteString(strings.Join(m.blockRows(b, cells), ""))
	}
}

type findingCells struct{ where, what string }

// blockRows returns the rows of a block. The first names the rule, and the last has the fix.
func (m *markdown) blockRows(b document.Block, cells []findingCells) []string {
	last := &cells[len(cells)-1]
	if accepted := b[0].Suppressed; accepted != nil {
		last.what += "<br>**Suppressed** " + escapeMarkdown(document.SuppressedText(accepted))
	} else if fix := b.Fix(); fix != nil {
		label := "Fix"
		if len(cells) > 1 {
			label = "Fix for each"
		}
		prose, command := model.CutCommand(fix)
		last.what += "<br>**" + label + ":** " + escapeMarkdown(prose) + commandInCell(command)
	}

	rows := []string{tableRow(markdownSeverity(b[0].Severity), m.ruleLink(b[0].Rule), cells[0].where, cells[0].what)}
	for _, c := range cells[1:] {
		rows = append(rows, tableRow("", "", c.where, c.what))
	}
	return rows
}

func markdownSeverity(s model.Severity) string {
	if s == model.Error {
		return "**error**"
	}
	return escapeMarkdown(string(s))
}

// ruleLink links a rule's id to its documentation, if this version knows the rule.
func (m *markdown) ruleLink(id string) string {
	if _, ok := document.RuleOf(m.Context, id); !ok {
		return escapeMarkdown(id)
	}
	return "[" + escapeMarkdown(id) + "](" + RuleURL(id) + ")"
}

// locationsCell returns the Where cell. A row that stands for the same text on several objects has places, and
// names the first few of them. Any other row names its own object.
func (m *markdown) locationsCell(places document.Places, o *model.ObjectRef) string {
	if len(places) == 0 {
		return m.locationCell(o, "", model.Position{})
	}
	for i := range places {
		places[i].File = document.Relative(m.Context, places[i].File)
	}
	return "**" + escapeMarkdown(places.String()) + "**<br>" + markdownLines(places.Named(m.Style.Limit))
}

func (m *markdown) entryLocationCell(e document.Entry) string {
	if len(e.Places) == 0 {
		return m.findingLocationCell(&e.Finding)
	}
	return m.locationsCell(e.Places, nil)
}

// findingLocationCell leaves out an object that the message names, unless the cell would then be empty.
func (m *markdown) findingLocationCell(f *model.Finding) string {
	if f.File != "" && document.SubjectUnlessInMessage(f) == "" {
		return m.locationCell(nil, "", f.Position)
	}
	return m.locationCell(f.Object, document.PrintedSubject(f), f.Position)
}

func (m *markdown) locationCell(o *model.ObjectRef, subject string, at model.Position) string {
	at.File = document.Relative(m.Context, at.File)
	return display.JoinNonEmpty("<br>", escapeMarkdown(document.Place(at)), escapeMarkdown(document.About(o, "")), escapeMarkdown(subject))
}

func (m *markdown) messageCell(f *model.Finding) string {
	out := escapeMarkdown(document.Message(f))
	if len(f.Path) > 0 {
		out += "<br>Flow: " + escapeMarkdown(strings.Join(f.Path, " → "))
	}
	return out
}

func (m *markdown) writeNotEvaluated(list []model.NotEvaluated) {
	if len(list) == 0 {
		return
	}
	m.printf("\n#### Not evaluated\n\n| Check | Where | Why | What to do |\n|---|---|---|---|\n")
	for _, n := range document.Notes(list, m.Style) {
		m.printf("| %s | %s | %s | %s |\n", escapeMarkdown(n.ID), m.locationsCell(n.Places, n.Object), escapeMarkdown(n.Because), escapeMarkdown(n.How))
	}
}

func (m *markdown) writeSuppressed(list []*model.Finding) {
	if len(list) == 0 {
		return
	}
	m.printf("\n<details><summary>%s suppressed</summary>\n\n| Rule | Where | Finding | Suppressed |\n|---|---|---|---|\n", display.Count(len(list), "finding"))
	for _, f := range list {
		m.printf("| %s | %s | %s | %s |\n", m.ruleLink(f.Rule), m.findingLocationCell(f), escapeMarkdown(document.Message(f)), escapeMarkdown(document.SuppressedText(f.Suppressed)))
	}
	m.printf("\n</details>\n")
}
