package ci

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// GitHub refuses a comment of more than 65,536 characters. Each part has a budget in bytes, so that no
// part can push another one out; together they leave room for headings and for what a workflow adds.
const (
	stepsBudget        = 1500 // for the next step, and again for the manual steps
	causesBudget       = 18000
	errorsBudget       = 12000
	notEvaluatedBudget = 6000
	coverageBudget     = 2000
	commandBudget      = 4000
	collapsedBudget    = 3750 // for each of the four collapsed sections
	longestMessage     = 600
)

// writeCheck writes the report of `check` as the body of a pull request comment. What a reviewer must act on
// comes first, and the details are collapsed at the end.
func (m *markdown) writeCheck(d *check.Check) {
	v := check.VerdictOf(d)
	opening := check.OpeningOf(d)
	m.writeVerdict(v, opening.Next)
	m.record = opening.Record
	steps := lists.Map(check.ManualSteps(d, m.record, m.Style), func(step string) string { return "To do: " + step })
	m.writeWithinBudget(stepsBudget, paragraphs(steps))

	findings := findingTablesOf(d)
	isLeading := func(g check.RuleGroup) bool { return opening.Leads(g[0]) }
	if leading := lists.Filter(findings.errorsAndWarnings, isLeading); len(leading) > 0 {
		m.writeCounts(d.Findings())
		m.writeErrorsAndWarnings(append(leading, slices.DeleteFunc(findings.errorsAndWarnings, isLeading)...))
		m.printf("\n")
		m.writeCauses(d)
	} else {
		m.writeCauses(d)
		m.writeCounts(d.Findings())
		m.writeErrorsAndWarnings(findings.errorsAndWarnings)
	}

	notes := check.BriefNotes(d, m.Style)
	m.writeTable("#### Not evaluated\n\n"+notesHead, notEvaluatedBudget, lists.Map(notes.Shown, m.noteRow))
	m.printf("\n")
	m.writeWithinBudget(coverageBudget, paragraphs(check.OmissionTexts(d, m.Style)))

	if guide := v.Guide(); guide != "" {
		m.printf("Help: [My pull request is blocked](%s)\n\n", guide)
	}
	m.writeWithinBudget(commandBudget, approveCommands(d))

	m.writeCollapsedTable("Pools by Cluster", "| Where | Machines |\n|---|---|\n", append(clusterRows(d), nodePoolRows(d, m.Context)...))
	m.writeCollapsedTable("Not evaluated: "+notes.FoldedTitle(), notesHead, lists.Map(notes.Folded(), m.noteRow))
	m.writeCollapsedTable(display.Count(d.Summary.Infos, "info"), findingsHead, lists.FlatMap(findings.infos, m.findingRows))
	m.writeCollapsedTable(display.Count(d.Summary.Suppressed, "finding")+" suppressed", findingsHead, lists.FlatMap(findings.suppressed, m.findingRows))
}

// writeCauses writes what happens to machines, and why.
func (m *markdown) writeCauses(d *check.Check) {
	v := check.VerdictOf(d)
	causes, omittedCauses := v.Sections(m.Style.Limit)
	ifAccepted, remarksIfAccepted := v.SectionsIfAccepted(m.Style.Limit)
	written := m.writeWithinBudget(causesBudget, slices.Concat(
		lists.Map(causes, m.sectionText),
		paragraphs(omittedCauses),
		lists.Map(ifAccepted, m.sectionText),
		paragraphs(remarksIfAccepted),
		paragraphs(check.CreatedLines(d)),
	))

	for _, s := range causes[:min(written, len(causes))] {
		s.RecordIn(m.record)
	}
}

const (
	findingsHead = "| Severity | Rule | Where | Finding |\n|---|---|---|---|\n"
	notesHead    = "| Check | Where | Why | What to do |\n|---|---|---|---|\n"
)

func (m *markdown) writeVerdict(v *check.Verdict, step string) {
	if line := v.String(); line != "" {
		m.printf("**Verdict: %s**\n\n", escapeMarkdown(line))
	}
	if step != "" {
		m.printf("Next: %s\n\n", escapeMarkdown(clipTo(step, stepsBudget))) // Later advice refers to all of it.
	}
	if assumption := v.Assumption(); assumption != "" {
		m.printf("Assumes: %s\n\n", escapeMarkdown(assumption))
	}
}

func approveCommands(d *check.Check) []string {
	var commands []string
	for i, command := range d.Approve {
		// The command is one line that begins with a word, so it cannot close the fence.
		commands = append(commands, check.ApproveIntro(i)+"\n\n```sh\n"+display.Clean(command)+"\n```\n\n")
	}
	return commands
}

// findingTables has the findings of each of the three tables.
type findingTables struct{ errorsAndWarnings, infos, suppressed []check.RuleGroup }

func findingTablesOf(d *check.Check) findingTables {
	var tables findingTables
	for _, g := range check.RuleGroups(d) {
		switch {
		case document.IsHidden(g[0]):
			tables.suppressed = append(tables.suppressed, g)
		case g[0].Severity == model.Info:
			tables.infos = append(tables.infos, g)
		default:
			tables.errorsAndWarnings = append(tables.errorsAndWarnings, g)
		}
	}
	return tables
}

// writeErrorsAndWarnings writes their table. If it is full, a sentence names the rest.
func (m *markdown) writeErrorsAndWarnings(groups []check.RuleGroup) {
	if len(groups) == 0 {
		return
	}
	m.printf("\n%s", findingsHead)
	rows := lists.FlatMap(groups, m.findingRows)
	written := m.writeWithinBudget(errorsBudget, rows)
	if written == len(rows) {
		return
	}

	for _, g := range groups {
		examples := len(g.Examples(m.Style.Limit))
		if written < examples {
			m.record.Show(g[0], written)
			break
		}
		m.record.Show(g[0], len(g)) // The last row of a rule counts its other findings.
		written -= examples
	}
	if remainder := m.record.Remainder(slices.Concat(groups...)); remainder != "" {
		m.printf("%s\n", escapeAndClip(remainder))
	}
}

func (m *markdown) noteRow(n document.Note) string {
	n.How = clip(n.How)
	n = document.SayNote(m.record, n)
	return tableRow(escapeMarkdown(n.Label()), m.locationsCell(n.Places, n.Object, "", model.Position{}), escapeAndClip(n.Because), escapeMarkdown(n.How))
}

func (m *markdown) sectionText(s check.Section) string {
	lines := lists.Map(s.Facts(m.Context), func(f check.Fact) string {
		return "- " + f.Label + ": " + escapeAndClip(m.record.Abbreviated(f.Text)) + "\n"
	})
	return "#### " + s.Title() + "\n\n" + strings.Join(display.FirstFew(lines, check.ScreenLines), "") + "\n"
}

// findingRows returns table rows for a few examples of one rule's findings.
func (m *markdown) findingRows(g check.RuleGroup) []string {
	shown := g.Examples(m.Style.Limit)
	rows := make([]string, len(shown))
	for i, f := range shown {
		where, what := m.findingLocationCell(f), escapeAndClip(wording.QualifiedMessage(f))
		if more := len(g) - len(shown); more > 0 && i == len(shown)-1 {
			where += "<br>**and " + display.Thousands(more) + " more**"
		}
		if f.Suppressed != nil {
			what += "<br>**Suppressed** " + escapeAndClip(document.SuppressedText(f.Suppressed))
		} else if f.Fix != nil && f.Fix.Description != "" {
			prose, command := model.CutCommand(m.record.Fix(clipFix(f.Fix), document.SourceOf(f)))
			what += "<br>**Fix:** " + escapeMarkdown(prose) + commandInCell(command)
		}
		rows[i] = tableRow(markdownSeverity(f.Severity), m.ruleLink(f.Rule), where, what)
	}
	return rows
}

// clusterRows returns a table row for each affected Cluster. It has a line for each outcome, such as
// "Replaced: web (3)", and then the steps of an upgrade.
func clusterRows(d *check.Check) []string {
	var rows []string
	for _, cluster := range check.ClusterSummaries(d) {
		var lines []string
		for _, outcome := range check.Outcomes {
			// One outcome can have two headings, such as "Replaced" and "Updated in place".
			for _, same := range lists.GroupBy(cluster.PoolsWithAnswer(outcome.Answer), check.OutcomeHeading) {
				lines = append(lines, escapeAndClip(check.OutcomeHeading(same[0])+": "+check.PoolList(same, false)))
			}
		}
		if len(lines) == 0 {
			continue
		}

		if steps := cluster.NumberedSteps(); len(steps) > 1 {
			lines = append(lines, escapeAndClip("In this order: "+strings.Join(steps, "; ")))
		}
		rows = append(rows, tableRow(escapeAndClip(cluster.Title()), strings.Join(lines, "<br>")))
	}
	return rows
}

func nodePoolRows(d *check.Check, c document.Context) []string {
	var rows []string
	for _, n := range check.NodePools(d) {
		if check.AnswerOf(*n.Rollout) == rollout.No {
			continue
		}
		reasons := strings.Join(check.OtherReasons(c, n), "; ")
		effect := display.JoinNonEmpty("; ", check.NodePoolVerdictText(n, ""), reasons)
		rows = append(rows, tableRow(escapeAndClip("NodePool "+check.NodePoolName(n)), escapeAndClip(effect)))
	}
	return rows
}

func tableRow(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

func paragraphs(texts []string) []string {
	return lists.FilterMap(texts, func(text string) (string, bool) { return escapeAndClip(text) + "\n\n", text != "" })
}

func escapeAndClip(text string) string { return escapeMarkdown(clip(text)) }

// clip masks and shortens a text of any length. It cuts between words, since half of a secret would not be
// recognized and masked.
func clip(text string) string { return clipTo(text, longestMessage) }

func clipTo(text string, length int) string {
	if text = mask.Text(text); len(text) > length {
		return text[:strings.LastIndexByte(text[:length], ' ')+1] + "…"
	}
	return text
}

// clipFix shortens advice, but not its command. That comes before the advice is recorded, so that nothing
// refers to the part that is cut off.
func clipFix(fix *model.Fix) *model.Fix {
	prose, command := model.CutCommand(fix)
	if command == "" {
		return &model.Fix{Description: clip(prose)}
	}
	return model.NewFix(model.Remedy{Text: clip(strings.TrimSuffix(prose, ":"))}, fix.Remedies[len(fix.Remedies)-1])
}

// writeWithinBudget writes the parts that fit into budget bytes, and counts the others.
func (m *markdown) writeWithinBudget(budget int, parts []string) (written int) {
	for i, part := range parts {
		if budget -= len(part); budget < 0 {
			m.printf("\n%s more did not fit; `-o json` has everything.\n\n", display.Thousands(len(parts)-i))
			m.record.ForgetAdvice()
			return i
		}
		m.WriteString(part)
	}
	return len(parts)
}

func (m *markdown) writeTable(head string, budget int, rows []string) {
	if len(rows) > 0 {
		m.printf("\n%s", head)
		m.writeWithinBudget(budget, rows)
	}
}

func (m *markdown) writeCollapsedTable(summary, head string, rows []string) {
	if len(rows) > 0 {
		m.printf("<details><summary>%s</summary>\n", summary)
		m.writeTable(head, collapsedBudget, rows)
		m.printf("\n</details>\n")
	}
}
