package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// RuleGroup is the findings of one rule. A fleet repeats them with other names and sizes,
// so a report shows an example of each cause.
type RuleGroup []*model.Finding

// RuleGroups are the findings by rule, for a report that gives the cause of each rollout elsewhere.
func RuleGroups(d *Check) []RuleGroup { return byRule(d.withoutCauses()) }

// withoutCauses takes out of the gate's findings what the report says elsewhere: how many
// machines roll, why, the next step, and the command that approves it.
func (d *Check) withoutCauses() []*model.Finding {
	findings := d.Findings()
	v := VerdictOf(d)
	onlyUnknown := len(lists.Filter(findings, isUnknown)) == 1

	return lists.Map(findings, func(f *model.Finding) *model.Finding {
		if !gate.Approvable(f.Rule) {
			return f
		}

		short := *f
		if isUnknown(f) {
			short.Fix = v.withoutNextStep(f.Fix, onlyUnknown)
		}
		if f.Cause != "" {
			short.Message = strings.Replace(short.Message, f.Cause, " needs an approval", 1)
		}
		if short.Fix != nil && len(d.Approve) > 0 {
			short.Fix = &model.Fix{Description: strings.Replace(short.Fix.Description, wording.RecordApproval, "approve it as shown below", 1)}
		}
		return &short
	})
}

func byRule(findings []*model.Finding) []RuleGroup {
	type key struct {
		rule       string
		severity   model.Severity
		suppressed bool
	}
	groups := lists.Groups(RuleGroup(findings), func(f *model.Finding) key { return key{f.Rule, f.Severity, f.Suppressed != nil} })
	slices.SortStableFunc(groups, func(a, b RuleGroup) int { return a[0].Severity.Rank() - b[0].Severity.Rank() })
	return groups
}

// restates reports whether the findings only restate rollouts that the report lists.
func (g RuleGroup) restates() bool {
	return gate.Approvable(g[0].Rule) || g[0].Rule == "rollout/stale-approval" || g[0].Severity == model.Info
}

// Examples picks up to limit findings, those with different causes first; 0 picks all.
func (g RuleGroup) Examples(limit int) []*model.Finding {
	if limit == 0 || len(g) <= min(limit, 2) { // "and 1 more" would save nothing
		return g
	}
	byField := lists.Groups(g, func(f *model.Finding) string { return cmp.Or(f.Field, f.About) })
	causes := lists.Groups(byField, func(same RuleGroup) string {
		path, _, _ := strings.Cut(cmp.Or(same[0].Field, same[0].About), " ")
		return strings.Map(withoutDigits, path)
	})
	out := lists.Map(causes[:min(len(causes), limit)], func(same []RuleGroup) *model.Finding { return same[0][0] })
	for _, f := range g {
		if len(out) >= limit || g.restates() && f.Object != nil {
			break
		}
		if !slices.Contains(out, f) {
			out = append(out, f)
		}
	}
	return out
}

func withoutDigits(r rune) rune {
	if r >= '0' && r <= '9' {
		return -1
	}
	return r
}

// fixes are the different remedies of some findings.
func fixes(list []*model.Finding) []string {
	with := lists.Filter(list, func(f *model.Finding) bool { return f.Fix != nil && f.Fix.Description != "" })
	return lists.Distinct(lists.Map(with, func(f *model.Finding) string { return f.Fix.Description }))
}

// writeRuleGroup writes many findings as one paragraph.
func writeRuleGroup(p *display.Page, g RuleGroup) {
	p.Gap()
	p.Line(p.Severity(g[0].Severity) + "  " + p.Bold(display.Clean(g[0].Rule)) + "  " + display.Count(len(g), "finding"))
	shown := g.Examples(p.Limit)
	for _, f := range shown {
		p.Line(p.Wrap(document.WithSubject(f)+document.Placed(f.Position), "  - ", "    "))
	}
	if more := len(g) - len(shown); more > 0 {
		p.Line("  - and " + display.Thousands(more) + " more (--limit 0 names all)")
	}
	for _, fix := range display.FirstFew(fixes(shown), min(p.Limit, 1)) {
		p.Labelled("fix", fix)
	}
}

// writeBriefFindings writes the findings by rule. A few that each need their own fix stay whole.
func writeBriefFindings(p *display.Page, d *Check) {
	suppressed := 0
	for _, g := range RuleGroups(d) {
		switch {
		case g[0].Suppressed != nil:
			suppressed += len(g)
		case len(g) == 1 || len(g) <= shownExamples && !g.restates():
			for _, f := range g {
				document.WriteFinding(p, document.Entry{Finding: *f})
			}
		default:
			writeRuleGroup(p, g)
		}
	}
	if suppressed > 0 {
		p.Gap()
		p.Line(p.Faint(display.Count(suppressed, "finding") + " suppressed; -o wide shows them"))
	}
	writeNotes(p, BriefNotes(d, p.Style))
}
