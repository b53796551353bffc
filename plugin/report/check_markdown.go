package report

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// GitHub refuses a comment of more than 65,536 characters. Each part has a budget in
// bytes, so that no part can push another one out; together they leave room for headings
// and for what a workflow adds.
const (
	causesBudget   = 18000
	errorsBudget   = 12000
	unknownBudget  = 6000
	notesBudget    = 2000
	commandBudget  = 4000
	foldedBudget   = 5000 // three times
	longestMessage = 600
)

// check writes the body of a pull request comment.
func (m *markdown) check(d *Check) {
	if verdict := d.Verdict(); verdict != "" {
		m.printf("**Verdict: %s**\n\n", escapeMarkdown(verdict))
	}
	sections, rest := d.impact().limited(m.Style.Limit)
	m.within(causesBudget, append(lists.Map(sections, m.section), paragraphs(append(rest, d.created()))...))

	var errors, others, suppressed []string
	for _, g := range d.ruleGroups() {
		switch rows := m.findingRows(g); {
		case g[0].Suppressed != nil:
			suppressed = append(suppressed, rows...)
		case g[0].Severity == checks.Info:
			others = append(others, rows...)
		default:
			errors = append(errors, rows...)
		}
	}
	const findingsHead = "| Severity | Rule | Where | Finding |\n|---|---|---|---|\n"
	m.count(lists.Filter(d.Findings(), func(f *checks.Finding) bool { return f.Suppressed == nil }))
	m.boundedTable(findingsHead, errorsBudget, errors)
	m.boundedTable("#### Not evaluated\n\n| Evidence | Where | Why | How to get it |\n|---|---|---|---|\n", unknownBudget, lists.Map(d.briefNotes(m.Style), func(n note) string {
		return tableRow(escapeMarkdown(n.ID), m.all(n.Places, n.Object, "", checks.Position{}), clipped(n.Because), clipped(n.How))
	}))
	m.printf("\n")
	m.within(notesBudget, paragraphs(d.coverage(m.Style)))
	var commands []string
	for i, command := range d.Approve {
		// The command is one line that begins with a word, so it cannot close the fence.
		commands = append(commands, approveIntro(i)+"\n\n```sh\n"+Clean(command)+"\n```\n\n")
	}
	m.within(commandBudget, commands)

	m.folded("Pools by Cluster", "| Where | Machines |\n|---|---|\n", d.clusterRows())
	m.folded(count(d.Summary.Infos, "info"), findingsHead, others)
	m.folded(count(d.Summary.Suppressed, "finding")+" suppressed", findingsHead, suppressed)
}

func (m *markdown) section(s section) string {
	lines := lists.Map(s.facts(m.Context), func(f fact) string { return "- " + f.Label + ": " + clipped(f.Text) + "\n" })
	return "#### " + s.title() + "\n\n" + strings.Join(firstFew(lines, screenLines), "") + "\n"
}

func (m *markdown) findingRows(g ruleGroup) []string {
	shown := g.examples(m.Style.Limit)
	rows := make([]string, len(shown))
	for i, f := range shown {
		where, what := m.where(f.Object, f.Subject, f.Position), clipped(f.Message)
		if more := len(g) - len(shown); more > 0 && i == len(shown)-1 {
			where += "<br>**and " + thousands(more) + " more**"
		}
		if f.Suppressed != nil {
			what += "<br>**Suppressed** " + clipped(suppressedText(f.Suppressed))
		} else if f.Fix != nil {
			what += "<br>**Fix:** " + clipped(f.Fix.Description)
		}
		rows[i] = tableRow(markdownSeverity(f.Severity), m.link(f.Rule), where, what)
	}
	return rows
}

// clusterRows say what happens in each affected Cluster, and in which order.
func (d *Check) clusterRows() []string {
	var rows []string
	for _, s := range d.outlooks() {
		var parts []string
		for _, o := range outcomes {
			for _, list := range lists.Groups(s.which(o.answer), heading) {
				parts = append(parts, clipped(heading(list[0])+": "+poolList(list, false)))
			}
		}
		if order := s.order(); len(order) > 1 && len(parts) > 0 {
			parts = append(parts, clipped("In this order: "+strings.Join(order, "; ")))
		}
		if len(parts) > 0 {
			rows = append(rows, tableRow(clipped(s.title()), strings.Join(parts, "<br>")))
		}
	}
	for _, n := range d.NodePools {
		if answerOf(*verdict.OfNodePool(n).Rollout) != rollout.No {
			rows = append(rows, tableRow(clipped("NodePool "+n.Namespace+"/"+n.Name), clipped(fate(n, "")+": "+strings.Join(n.Reasons, "; "))))
		}
	}
	return rows
}

func tableRow(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

func paragraphs(texts []string) []string {
	return lists.Pick(texts, func(text string) (string, bool) { return clipped(text) + "\n\n", text != "" })
}

// clipped escapes a text of the input, which may have any length. It cuts between words,
// since half of a secret would not be masked.
func clipped(text string) string {
	if text = mask.Text(text); len(text) > longestMessage {
		text = text[:strings.LastIndexByte(text[:longestMessage], ' ')+1] + "…"
	}
	return escapeMarkdown(text)
}

// within writes the parts that fit the budget, and counts the others.
func (m *markdown) within(budget int, parts []string) {
	for i, part := range parts {
		if budget -= len(part); budget < 0 {
			m.printf("\n%s more did not fit; `-o json` has everything.\n\n", thousands(len(parts)-i))
			return
		}
		m.WriteString(part)
	}
}

func (m *markdown) boundedTable(head string, budget int, rows []string) {
	if len(rows) > 0 {
		m.printf("\n%s", head)
		m.within(budget, rows)
	}
}

func (m *markdown) folded(summary, head string, rows []string) {
	if len(rows) > 0 {
		m.printf("<details><summary>%s</summary>\n", summary)
		m.boundedTable(head, foldedBudget, rows)
		m.printf("\n</details>\n")
	}
}
