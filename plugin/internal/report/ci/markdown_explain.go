package ci

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// writeExplain writes the pools. It returns those of the findings that it has not shown as a tag.
func (m *markdown) writeExplain(d *explain.Explain, findings []*model.Finding) []*model.Finding {
	for _, line := range explain.StuckClusterLines(d) {
		m.printf("%s\n\n", escapeMarkdown(line))
	}
	if d.Count() == 0 {
		return findings
	}
	tagged := m.writeExplainedPools(d)
	untagged := lists.Filter(findings, func(f *model.Finding) bool { return !slices.Contains(tagged, f) })
	if d.Count() == 1 && len(untagged) > 0 { // Otherwise, they would read as a part of the page's last section.
		m.printf("#### Findings\n\n")
	}
	return untagged
}

// writeExplainedPools writes the page of one pool, or the table of several.
func (m *markdown) writeExplainedPools(d *explain.Explain) (tagged []*model.Finding) {
	pools := explain.Views(d)
	if len(pools) == 1 {
		if page := pools[0].Page(); page != nil {
			return m.writePoolPage(page[0], page[1:])
		}
	}
	m.printf("**%s**\n\n", escapeMarkdown(explain.HealthCountsText(d)))
	return m.writeUnhealthyPools(pools)
}

func (m *markdown) writePoolPage(head explain.List, sections []explain.List) (tagged []*model.Finding) {
	m.printf("**%s**\n\n%s\n\n", escapeMarkdown(head.Title), markdownLines(head.Items))
	for _, section := range sections {
		m.printf("#### %s\n\n", escapeMarkdown(section.Title))
		for _, item := range section.Items {
			if display.IsCommand(item) { // It belongs to the step before it.
				m.printf("  <br>%s\n", escapeMarkdown(commandAsCode(item)))
			} else {
				m.printf("- %s\n", stepNumber.ReplaceAllString(escapeMarkdown(item), `$1\. `))
			}
		}
		m.writeMachines(section.Machines)
		if len(section.Tags) > 0 {
			m.printf("\n%s\n", m.explainTags(section.Tags))
		}
		m.printf("\n")
		tagged = append(tagged, section.Tags...)
	}
	return tagged
}

// stepNumber begins a numbered step. Unless it is escaped, it starts a nested list, whose 4 GitHub shows as "iv".
var stepNumber = regexp.MustCompile(`^(\d+)\. `)

// commandAsCode puts a line of advice into backticks if it is a command.
func commandAsCode(line string) string {
	if display.IsCommand(line) {
		return "`" + line + "`"
	}
	return line
}

func (m *markdown) writeMachines(t explain.MachineTable) {
	if len(t.Rows) == 0 {
		return
	}
	if t.HidesVersions {
		m.printf("| Name | Node | Status | Age |\n|---|---|---|---|\n")
	} else {
		m.printf("| Name | Node | Version | Up to date | Status | Age |\n|---|---|---|---|---|---|\n")
	}
	for _, r := range t.Rows {
		cells := []string{r.Name, r.Node, r.Version, r.UpToDate, r.Status, r.Age}
		if t.HidesVersions {
			cells = []string{r.Name, r.Node, r.Status, r.Age}
		}
		m.printf("| %s |\n", strings.Join(lists.Map(cells, escapeMarkdown), " | "))
	}
}

// writeUnhealthyPools writes a table with the cause and the next step of each pool that is not Healthy.
func (m *markdown) writeUnhealthyPools(all []explain.View) (tagged []*model.Finding) {
	unhealthy := lists.Filter(all, func(pool explain.View) bool { return pool.Health != health.Healthy })
	if len(unhealthy) == 0 {
		return nil
	}

	m.printf("| Pool | Health | State | Cause | Next |\n|---|---|---|---|---|\n")
	for _, pool := range unhealthy[:min(len(unhealthy), explain.ManyPools)] {
		for _, cell := range []string{pool.Kind + " " + pool.Namespace + "/" + pool.Name, string(pool.Health), pool.State + " (" + pool.Rollout + ")"} {
			m.printf("| %s ", escapeMarkdown(cell))
		}
		why, next := pool.WhyAndNext()
		findings := pool.CauseFindings()
		m.printf("| %s | %s |\n", display.JoinNonEmpty("<br>", markdownLines(why), m.explainTags(findings)), markdownLines(lists.Map(next, commandAsCode)))
		tagged = append(tagged, findings...)
	}
	if more := len(unhealthy) - explain.ManyPools; more > 0 {
		m.printf("| and %s more | | | | |\n", display.Thousands(more))
	}
	m.printf("\n")
	return tagged
}

// explainTags returns a tag such as "[warning rollout/blocked]" for each rule, with a link to it.
func (m *markdown) explainTags(findings []*model.Finding) string {
	return strings.Join(lists.Distinct(lists.Map(findings, func(f *model.Finding) string {
		return `\[` + escapeMarkdown(string(f.Severity)) + " " + m.ruleLink(f.Rule) + `\]`
	})), " ")
}
