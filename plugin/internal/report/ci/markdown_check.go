package ci

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// GitHub refuses a comment of more than 65,536 characters. Each part has a budget in bytes, so that no
// part can push another one out; together they leave room for headings and for what a workflow adds.
const (
	stepsBudget        = 6000
	causesBudget       = 18000
	errorsBudget       = 9000
	notEvaluatedBudget = 9000
	coverageBudget     = 2000
	commandBudget      = 4000
	collapsedBudget    = 3750 // for each of the four collapsed sections
	longestMessage     = 900
	longestStep        = 1900 // so that three fit
)

// writeCheck writes the report of `check` as the body of a pull request comment. It has the order of the text
// report, with the details collapsed.
func (m *markdown) writeCheck(d *check.Check) {
	v := check.VerdictOf(d)
	m.writeVerdict(v.String())
	if assumption := v.Assumption(); assumption != "" {
		m.printf("\nAssumes: %s\n", escapeMarkdown(assumption))
	}
	m.writePools(d)

	findings := findingTablesOf(d)
	m.writeErrorsAndWarnings(findings.errorsAndWarnings)
	m.writeCollapsedTable(display.Count(len(slices.Concat(findings.infos...)), "info"), findingsHead, lists.FlatMap(findings.infos, m.findingRows))
	m.writeCollapsedTable(display.Count(len(slices.Concat(findings.suppressed...)), "finding")+" suppressed", findingsHead, lists.FlatMap(findings.suppressed, m.findingRows))

	notes := check.BriefNotes(d, m.Style)
	m.writeSection("#### Not evaluated\n\n"+notesHead, notEvaluatedBudget, lists.Map(notes.Shown, m.noteRow))
	m.writeCollapsedTable("Not evaluated: "+notes.FoldedTitle(), notesHead, lists.Map(notes.Folded(), m.noteRow))
	m.writeSection("#### Notes\n", coverageBudget, paragraphs(check.OmissionTexts(d, m.Style)))
	m.writeNext(check.NextSteps(d, m.Style), v.Guide())
}

// writePools writes what happens to machines, and why.
func (m *markdown) writePools(d *check.Check) {
	v := check.VerdictOf(d)
	causes := v.Sections(m.Style.Limit)
	ifAccepted, remarksIfAccepted := v.SectionsIfAccepted(m.Style.Limit)
	written := m.writeWithinBudget(causesBudget, slices.Concat(
		lists.Map(causes, m.sectionText),
		paragraphs(check.CreatedLines(d)),
		paragraphs(check.PoolNotes(d, m.Style)),
		lists.Map(ifAccepted, m.sectionText),
		paragraphs(remarksIfAccepted),
	))
	if written < len(causes) || slices.ContainsFunc(causes, func(s check.Section) bool { return s.OmitsNames(m.Style.Limit) }) {
		m.writeCollapsedTable("Pools by Cluster", "| Where | Machines |\n|---|---|\n", append(clusterRows(d), nodePoolRows(d, m.Context)...))
	} else { // That table has the order too.
		m.writeWithinBudget(collapsedBudget, paragraphs(lists.FilterMap(check.ClusterSummaries(d), upgradeOrder)))
	}
}

func upgradeOrder(cluster check.ClusterSummary) (text string, isUpgradedInSteps bool) {
	steps := cluster.NumberedSteps()
	return cluster.Title() + " is upgraded in this order: " + strings.Join(steps, "; "), len(steps) > 1 && !cluster.IsNewCluster()
}

const (
	findingsHead = "| Severity | Rule | Where | Finding |\n|---|---|---|---|\n"
	notesHead    = "| Check | Where | Why | What to do |\n|---|---|---|---|\n"
)

// writeNext gives the commands their own budget, so that other steps cannot push them out.
func (m *markdown) writeNext(steps []check.Step, guide string) {
	if len(steps) == 0 && guide == "" {
		return
	}
	var advice, commands []string
	for _, step := range steps {
		text := "\n" + escapeMarkdown(shortenStep(step.Text)) + "\n"
		if len(step.Edits) > 0 { // Some renderers begin a list only after a blank line.
			text += "\n"
		}
		for i, edit := range step.Edits {
			text += strconv.Itoa(i+1) + ". " + escapeAndClip(edit) + "\n"
		}
		if step.Command == "" {
			advice = append(advice, text)
		} else { // The command is one line that begins with a word, so it cannot close the fence.
			commands = append(commands, text+"\n```sh\n"+display.Clean(step.Command)+"\n```\n")
		}
	}

	m.printf("\n#### Next\n")
	m.writeWithinBudget(stepsBudget, advice)
	m.writeWithinBudget(commandBudget, commands)
	if guide != "" {
		m.printf("\nHelp: [My pull request is blocked](%s)\n", guide)
	}
}

// shortenStep masks and shortens a step. It keeps the end, because what to do often follows a long list of objects.
func shortenStep(text string) string {
	text = mask.Text(text)
	if short := display.WithoutMiddle(text, longestStep); short != text {
		return short + " This step is shortened; `-o json` has all of it."
	}
	return text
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
	m.printf("\n#### Findings\n\n%s", findingsHead)
	rows := lists.Map(groups, m.findingRows)
	written := m.writeWithinBudget(errorsBudget, slices.Concat(rows...))
	for i := range groups {
		if written -= len(rows[i]); written < 0 {
			counts := lists.Map(groups[i:], func(g check.RuleGroup) string {
				return display.Count(len(g), string(g[0].Severity)) + " (" + g[0].Rule + ")"
			})
			m.printf("\nNot listed in full: %s.\n", escapeAndClip(strings.Join(counts, ", ")))
			return
		}
	}
}

func (m *markdown) noteRow(n document.Note) string {
	return tableRow(escapeMarkdown(n.Label()), m.locationsCell(n.Places, n.Object, "", model.Position{}), escapeAndClip(n.Because), escapeAndClip(n.How))
}

func (m *markdown) sectionText(s check.Section) string {
	var facts, approvals []string
	for _, f := range s.Facts(m.Context) {
		switch text := escapeAndClip(f.Text); {
		case f.Label != "":
			facts = append(facts, f.Label+": "+factWithCode(f))
		case f.Tag.Rule != "":
			approvals = append(approvals, "**"+text+`** \[`+string(f.Tag.Severity)+" "+m.ruleLink(f.Tag.Rule)+`\]`)
		default:
			approvals = append(approvals, text)
		}
	}
	lines := slices.Concat(display.FirstFew(facts, check.ScreenLines), display.FirstFew(approvals, check.ScreenLines))
	return "\n#### " + escapeMarkdown(s.Title()) + "\n\n- " + strings.Join(lines, "\n- ") + "\n"
}

// findingRows returns table rows for a few examples of one rule's findings.
func (m *markdown) findingRows(g check.RuleGroup) []string {
	blocks, omitted := g.FirstBlocks(m.Style)
	rows := lists.FlatMap(blocks, func(b document.Block) []string {
		cells := lists.Map(check.RuleGroup(b).Examples(m.Style.Limit), func(f *model.Finding) findingCells {
			return findingCells{where: m.findingLocationCell(f), what: escapeAndClip(wording.QualifiedMessage(f))}
		})
		if more := len(b) - len(cells); more > 0 {
			cells[len(cells)-1].where += "<br>**and " + display.Thousands(more) + " more**"
		}
		return m.blockRows(b, cells, escapeAndClip)
	})
	if omitted > 0 {
		rows = append(rows, tableRow("", "", "**and "+display.Thousands(omitted)+" more**", "`--limit 0` lists all."))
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
	return lists.FilterMap(texts, func(text string) (string, bool) { return "\n" + escapeAndClip(text) + "\n", text != "" })
}

func escapeAndClip(text string) string { return escapeMarkdown(clip(text)) }

// clip masks and shortens a text of any length. It cuts between words, since half of a secret would not be
// recognized and masked.
func clip(text string) string {
	if text = mask.Text(text); len(text) > longestMessage {
		return text[:strings.LastIndexByte(text[:longestMessage], ' ')+1] + "…"
	}
	return text
}

// writeWithinBudget writes the parts that fit into budget bytes, and counts the others.
func (m *markdown) writeWithinBudget(budget int, parts []string) (written int) {
	for i, part := range parts {
		if budget -= len(part); budget < 0 {
			m.printf("\n%s more did not fit; `-o json` has everything.\n", display.Thousands(len(parts)-i))
			return i
		}
		m.WriteString(part)
	}
	return len(parts)
}

func (m *markdown) writeSection(head string, budget int, rows []string) {
	if len(rows) > 0 {
		m.printf("\n%s", head)
		m.writeWithinBudget(budget, rows)
	}
}

func (m *markdown) writeCollapsedTable(summary, head string, rows []string) {
	if len(rows) > 0 {
		m.printf("\n<details><summary>%s</summary>\n", summary)
		m.writeSection(head, collapsedBudget, rows)
		m.printf("\n</details>\n")
	}
}
