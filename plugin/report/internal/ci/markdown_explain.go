package ci

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

// writeExplain writes the pools. It returns those of the findings that it has not shown as the tag of a cause.
func (m *markdown) writeExplain(d *explain.Explain, findings []*model.Finding) []*model.Finding {
	if d.Count() == 0 {
		return findings
	}
	m.printf("**%s**\n\n", escapeMarkdown(explain.HealthCountsText(d)))
	tagged := m.writeUnhealthyPools(explain.Views(d))
	return lists.Filter(findings, func(f *model.Finding) bool { return !slices.Contains(tagged, f) })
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
		m.printf("| %s | %s |\n", display.JoinNonEmpty("<br>", markdownLines(why), m.causeTags(findings)), markdownLines(next))
		tagged = append(tagged, findings...)
	}
	if more := len(unhealthy) - explain.ManyPools; more > 0 {
		m.printf("| and %s more | | | | |\n", display.Thousands(more))
	}
	m.printf("\n")
	return tagged
}

// causeTags returns a tag such as "[warning rollout/blocked]" for each rule, with a link to it.
func (m *markdown) causeTags(findings []*model.Finding) string {
	return strings.Join(lists.Distinct(lists.Map(findings, func(f *model.Finding) string {
		return `\[` + markdownSeverity(f.Severity) + " " + m.ruleLink(f.Rule) + `\]`
	})), " ")
}
