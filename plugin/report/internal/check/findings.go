package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// RuleGroup holds the findings of one rule, with the same severity. Many Clusters repeat the same
// finding, so a report shows only an example of each cause.
type RuleGroup []*model.Finding

// RuleGroups groups the findings by rule, for a report that shows the cause of each rollout elsewhere.
func RuleGroups(d *Check) []RuleGroup { return groupByRule(d.shortenedFindings()) }

// shortenedFindings returns the findings. Those that ask for the approval of a rollout are shortened,
// since the report gives their size, cause, next step and approve command elsewhere.
func (d *Check) shortenedFindings() []*model.Finding {
	findings := d.Findings()
	v := VerdictOf(d)
	hasOneUnknownRollout := len(lists.Filter(findings, isUnknownRolloutFinding)) == 1

	return lists.Map(findings, func(f *model.Finding) *model.Finding {
		if !gate.Approvable(f.Rule) {
			return f
		}

		short := *f
		short.Message = cmp.Or(f.Statement, f.Message)
		if isUnknownRolloutFinding(f) {
			short.Fix = v.withoutNextStep(f.Fix, hasOneUnknownRollout)
		}
		if short.Fix != nil && len(d.Approve) > 0 {
			short.Fix = model.ReplaceRemedy(short.Fix, model.RemedyApprove, "approve it as shown below")
		}
		return &short
	})
}

func groupByRule(findings []*model.Finding) []RuleGroup {
	type key struct {
		rule       string
		severity   model.Severity
		suppressed bool
	}
	groups := lists.GroupBy(RuleGroup(findings), func(f *model.Finding) key { return key{f.Rule, f.Severity, f.Suppressed != nil} })
	slices.SortStableFunc(groups, func(a, b RuleGroup) int { return a[0].Severity.Rank() - b[0].Severity.Rank() })
	return groups
}

// repeatsListedRollouts reports whether the findings only repeat rollouts that the report lists anyway.
func (g RuleGroup) repeatsListedRollouts() bool {
	return gate.Approvable(g[0].Rule) || g[0].Rule == "rollout/stale-approval" || g[0].Severity == model.Info
}

// Examples picks up to limit findings, preferring different causes. Limit 0 picks all.
func (g RuleGroup) Examples(limit int) []*model.Finding {
	if limit == 0 || len(g) <= min(limit, 2) { // "and 1 more" would save nothing
		return g
	}
	out := g.firstOfEachCause()
	out = out[:min(len(out), limit)]

	// Fill up with further findings, unless they would only repeat listed rollouts.
	for _, f := range g {
		if len(out) >= limit || g.repeatsListedRollouts() && f.Object != nil {
			break
		}
		if !slices.Contains(out, f) {
			out = append(out, f)
		}
	}
	return out
}

// firstOfEachCause takes the first word of a finding's Field, or else of its About, as its cause. Paths that
// differ only in a number, such as a list index, are the same cause.
func (g RuleGroup) firstOfEachCause() []*model.Finding {
	fieldOf := func(f *model.Finding) string { return cmp.Or(f.Field, f.About) }
	causeOf := func(f *model.Finding) string {
		path, _, _ := strings.Cut(fieldOf(f), " ")
		return strings.Map(withoutDigits, path)
	}
	// A fleet repeats the same few fields, so causeOf is called only once for each.
	return g.firstOfEach(fieldOf).firstOfEach(causeOf)
}

func (g RuleGroup) firstOfEach(keyOf func(*model.Finding) string) RuleGroup {
	return lists.Map(lists.GroupBy(g, keyOf), func(same RuleGroup) *model.Finding { return same[0] })
}

func withoutDigits(r rune) rune {
	if r >= '0' && r <= '9' {
		return -1
	}
	return r
}

func distinctAdvice(list []*model.Finding) []string {
	withAdvice := lists.Filter(list, func(f *model.Finding) bool { return f.Fix != nil && f.Fix.Description != "" })
	return lists.Distinct(lists.Map(withAdvice, func(f *model.Finding) string { return f.Fix.Description }))
}

// writeRuleGroup writes many findings as one paragraph.
func writeRuleGroup(p *display.Page, g RuleGroup) {
	p.BlankLine()
	p.Line(p.Severity(g[0].Severity) + "  " + p.Bold(display.Clean(g[0].Rule)) + "  " + display.Count(len(g), "finding"))
	shown := g.Examples(p.Limit)
	for _, f := range shown {
		p.Line(p.Wrap(document.WithSubject(f)+document.PlaceSuffix(f.Position), "  - ", "    "))
	}
	if more := len(g) - len(shown); more > 0 {
		p.Line("  - and " + display.Thousands(more) + " more (--limit 0 lists all)")
	}
	for _, fix := range display.FirstFew(distinctAdvice(shown), min(p.Limit, 1)) {
		p.Labelled("fix", fix)
	}
}

// writeBriefFindings writes one paragraph for each rule. If a rule has only a few findings, each is
// written in full.
func writeBriefFindings(p *display.Page, d *Check) {
	suppressed := 0
	for _, g := range RuleGroups(d) {
		switch {
		case g[0].Suppressed != nil:
			suppressed += len(g)
		case len(g) == 1, len(g) <= shownExamples && !g.repeatsListedRollouts():
			for _, f := range g {
				document.WriteFinding(p, document.Entry{Finding: *f})
			}
		default:
			writeRuleGroup(p, g)
		}
	}
	if suppressed > 0 {
		p.BlankLine()
		p.Line(p.Faint(display.Count(suppressed, "finding") + " suppressed; -o wide shows them"))
	}
	writeNotes(p, BriefNotes(d, p.Style))
}
