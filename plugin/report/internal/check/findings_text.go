package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

func (l layout) findingsText(style display.Style, record *said.Record, findings []*model.Finding) string {
	if l.findingsByRule {
		return briefFindingsText(style, record, findings)
	}
	return fullFindingsText(style, record, findings)
}

func (l layout) notes(d *Check, style display.Style) Notes {
	if l.findingsByRule {
		return BriefNotes(d, style)
	}
	return notesToShow(d, style)
}

// fullFindingsText has a paragraph for each finding. Findings that differ only in their object share a
// paragraph, except with -o wide.
func fullFindingsText(style display.Style, record *said.Record, findings []*model.Finding) string {
	keyOf := document.UnlessWide(style, func(f *model.Finding) document.GroupKey {
		if gate.Approvable(f.Rule) { // not grouped, since its message has the pool's name and size
			return document.GroupKey{}
		}
		return document.FindingKey(f)
	})
	return document.GroupsText(record, document.GroupByKey(findings, keyOf), nil, style)
}

// briefFindingsText has one paragraph for each rule. If a rule has only a few findings, each is written in full.
func briefFindingsText(style display.Style, record *said.Record, findings []*model.Finding) string {
	p := &display.Page{Style: style}
	suppressed := 0
	for _, g := range groupByRule(findings) {
		switch {
		case document.IsHidden(g[0]):
			suppressed += len(g)
		case len(g) == 1, len(g) <= shownExamples && !g.repeatsListedRollouts():
			for _, f := range g {
				document.WriteFinding(p, document.SayFinding(record, document.Entry{Finding: *f}))
			}
		default:
			writeRuleGroup(p, record, g)
		}
	}
	if suppressed > 0 {
		p.BlankLine()
		p.Line(p.Faint(display.Count(suppressed, "finding") + " suppressed; -o wide shows them"))
	}
	return p.String()
}

// writeRuleGroup writes many findings as one paragraph:
//
//	error  rollout/not-allowed  3 findings
//	  - NodePool clusters/workers needs an approval
//	  - MachineDeployment prod/jobs needs an approval
//	  - MachineDeployment prod/web needs an approval (values.yaml:3:7)
//	  fix: revert the change, or approve it as shown below
func writeRuleGroup(p *display.Page, record *said.Record, g RuleGroup) {
	p.BlankLine()
	p.Line(p.Severity(g[0].Severity) + "  " + p.Bold(display.Clean(g[0].Rule)) + "  " + display.Count(len(g), "finding"))
	shown := g.Examples(p.Limit)
	for _, f := range shown {
		p.Line(p.Wrap(document.WithSubject(f)+document.PlaceSuffix(f.Position), "  - ", "    "))
	}
	if more := len(g) - len(shown); more > 0 {
		p.Line("  - and " + display.Thousands(more) + " more (--limit 0 lists all)")
	}
	if approval := g[0].Suppressed; approval != nil {
		p.Labelled("suppressed", document.SuppressedText(approval))
		return
	}
	fixLimit := min(p.Limit, 1) // --limit 0 stays unlimited
	for _, fix := range display.FirstFew(distinctAdvice(shown), fixLimit) {
		if i := slices.IndexFunc(shown, func(f *model.Finding) bool { return f.Fix != nil && f.Fix.Description == fix }); i >= 0 {
			document.WriteFix(p, record.Fix(shown[i].Fix, said.Entry(g[0].Rule, "")))
		} else {
			p.Labelled("fix", fix) // This counts the omitted advice.
		}
	}
}

func distinctAdvice(list []*model.Finding) []string {
	withAdvice := lists.Filter(list, func(f *model.Finding) bool { return f.Fix != nil && f.Fix.Description != "" })
	return lists.Distinct(lists.Map(withAdvice, func(f *model.Finding) string { return f.Fix.Description }))
}
