package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
)

// ruleGroup is the findings of one rule. A fleet repeats them with other names and sizes,
// so a report shows an example of each cause.
type ruleGroup []*checks.Finding

func (d *Check) ruleGroups() []ruleGroup {
	type key struct {
		rule       string
		severity   checks.Severity
		suppressed bool
	}
	groups := lists.Groups(ruleGroup(d.Findings()), func(f *checks.Finding) key { return key{f.Rule, f.Severity, f.Suppressed != nil} })
	slices.SortStableFunc(groups, func(a, b ruleGroup) int { return a[0].Severity.Rank() - b[0].Severity.Rank() })
	return groups
}

// restates reports whether the findings only restate rollouts that the report lists.
func (g ruleGroup) restates() bool {
	return gate.Approvable(g[0].Rule) || g[0].Rule == "rollout/stale-approval" || g[0].Severity == checks.Info
}

// examples picks up to limit findings, those with different causes first; 0 picks all.
func (g ruleGroup) examples(limit int) []*checks.Finding {
	if limit == 0 || len(g) == 1 {
		return g
	}
	byField := lists.Groups(g, func(f *checks.Finding) string { return cmp.Or(f.Field, f.About) })
	causes := lists.Groups(byField, func(same ruleGroup) string {
		path, _, _ := strings.Cut(cmp.Or(same[0].Field, same[0].About), " ")
		return strings.Map(withoutDigits, path)
	})
	out := lists.Map(causes[:min(len(causes), limit)], func(same []ruleGroup) *checks.Finding { return same[0][0] })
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
func fixes(list []*checks.Finding) []string {
	with := lists.Filter(list, func(f *checks.Finding) bool { return f.Fix != nil && f.Fix.Description != "" })
	return lists.Distinct(lists.Map(with, func(f *checks.Finding) string { return f.Fix.Description }))
}

// withSubject puts what a finding is about before its message, unless that begins with it.
func withSubject(f *checks.Finding) string {
	return joined(": ", unnamedSubject(f), Clean(f.Message))
}

// ruleGroup writes many findings as one paragraph.
func (p *page) ruleGroup(g ruleGroup) {
	p.gap()
	p.line(p.Severity(g[0].Severity) + "  " + p.Bold(Clean(g[0].Rule)) + "  " + count(len(g), "finding"))
	shown := g.examples(p.Limit)
	for _, f := range shown {
		p.line(p.Wrap(withSubject(f)+placed(f.Position), "  - ", "    "))
	}
	if more := len(g) - len(shown); more > 0 {
		p.line("  - and " + thousands(more) + " more (--limit 0 names all)")
	}
	for _, fix := range firstFew(fixes(shown), min(p.Limit, 1)) {
		p.labelled("fix", fix)
	}
}

// briefFindings writes the findings by rule. A few that each need their own fix stay whole.
func (p *page) briefFindings(d *Check) {
	suppressed := 0
	for _, g := range d.ruleGroups() {
		switch {
		case g[0].Suppressed != nil:
			suppressed += len(g)
		case len(g) == 1 || len(g) <= shownExamples && !g.restates():
			for _, f := range g {
				p.finding(entry{Finding: *f})
			}
		default:
			p.ruleGroup(g)
		}
	}
	if suppressed > 0 {
		p.gap()
		p.line(p.Faint(count(suppressed, "finding") + " suppressed; -o wide shows them"))
	}
	p.notes(d.briefNotes(p.Style))
}

// unreported is the missing evidence that no finding of the gate states already.
func (d *Check) unreported(style Style) []checks.NotEvaluated {
	stated := map[string]bool{}
	for _, f := range d.Findings() {
		if gate.Approvable(f.Rule) && f.Suppressed == nil && !style.Wide && !style.Complete {
			stated[f.Message], stated[Place(f.Position)+": "+f.Message] = true, true
		}
	}
	if len(stated) == 0 {
		return d.Result.NotEvaluated
	}
	return lists.Filter(d.Result.NotEvaluated, func(n checks.NotEvaluated) bool {
		return !stated[n.Because] && !stated[About(n.Object, "")+": "+n.Because]
	})
}

// briefNotes keeps one example where the same evidence is missing in many ways.
func (d *Check) briefNotes(style Style) []note {
	all := notes(d.unreported(style), style)
	if style.Complete || style.Limit == 0 {
		return all
	}
	return lists.Concat(lists.Groups(all, func(n note) string { return n.ID }), func(same []note) []note {
		if len(same) <= 2 {
			return same
		}
		more := 0
		for _, n := range same[1:] {
			more += max(1, len(n.Places))
		}
		same[0].Because += " (and " + thousands(more) + " more; --limit 0 names all)"
		return same[:1]
	})
}
