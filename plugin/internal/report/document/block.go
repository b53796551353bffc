package document

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Block holds the findings of one rule that have the same fix. A report gives each a line, and then the fix:
//
//	error  rollout/plain-skew  2 findings
//	  - MachineDeployment prod/jobs would run v1.35.0, but its control plane runs v1.34.1 (shop.yaml:14:16)
//	  - MachineDeployment prod/web would run v1.36.0, but its control plane runs v1.34.1 (shop.yaml:31:16)
//	  fix: upgrade the control plane first
type Block []*model.Finding

// Blocks groups findings in order of first appearance. A fix that names its object is printed for each object,
// unless there are many. With -o wide, each finding has its own block.
func Blocks(findings []*model.Finding, style display.Style) []Block {
	if style.Wide {
		return lists.Map(findings, func(f *model.Finding) Block { return Block{f} })
	}
	withoutNames := func(b Block) GroupKey {
		key := blockKey(b[0])
		key.fix = place{Object: b[0].Object, Subject: b[0].Subject}.withPlaceholders(key.fix)
		return key
	}
	byFix := lists.GroupBy(Block(findings), blockKey)
	return lists.FlatMap(lists.GroupBy(byFix, withoutNames), func(similar []Block) []Block {
		if len(similar) > maxSimilarFixes {
			return []Block{slices.Concat(similar...)}
		}
		return similar
	})
}

// maxSimilarFixes is how often a report prints a fix that differs only in the name of its object.
const maxSimilarFixes = 3

func blockKey(f *model.Finding) GroupKey {
	key := GroupKey{id: f.Rule, severity: f.Severity, fix: fixText(f)}
	if f.Suppressed != nil {
		key.suppressed = SuppressedText(f.Suppressed)
	}
	return key
}

// fixText is empty for a finding that the user has accepted with an approval, which needs no fix.
func fixText(f *model.Finding) string {
	if f.Fix == nil || model.IsSuppressedBy(f, model.ByApproval) {
		return ""
	}
	return f.Fix.Description
}

// Fix returns the advice for all findings of the block, or nil.
func (b Block) Fix() *model.Fix {
	switch first := fixText(b[0]); {
	case first == "":
		return nil
	case slices.ContainsFunc(b, func(f *model.Finding) bool { return fixText(f) != first }):
		return likewiseForOthers(b[0].Fix)
	}
	return b[0].Fix
}

// Examples keeps up to limit of the findings that differ only in their object. Limit 0 keeps all.
func (b Block) Examples(limit int) []*model.Finding {
	if limit == 0 || len(b) <= limit {
		return b
	}
	return lists.FlatMap(GroupByKey(b, FindingKey), func(same []*model.Finding) []*model.Finding { return same[:min(limit, len(same))] })
}

// WriteBlock writes a block with a line for each of the shown findings, and counts its other ones.
func WriteBlock(p *display.Page, b Block, shown []*model.Finding) {
	p.BlankLine()
	if len(b) == 1 {
		writeStatement(p, b[0])
		writeEvidence(p, b[0], "  ")
	} else {
		writeSubjects(p, b, shown)
	}
	b.writeFix(p)
	b.writeSuppression(p)
}

func (b Block) writeFix(p *display.Page) {
	if fix := b.Fix(); fix != nil {
		WriteFix(p, fix)
	}
}

func (b Block) writeSuppression(p *display.Page) {
	if accepted := b[0].Suppressed; accepted != nil {
		p.Labelled("suppressed", SuppressedText(accepted))
	}
}

func writeSubjects(p *display.Page, b Block, shown []*model.Finding) {
	p.Line(p.Severity(b[0].Severity) + "  " + p.Bold(display.Clean(b[0].Rule)) + "  " + display.Count(len(b), "finding"))
	describe := WithSubject
	needsOwnMessage := func(f *model.Finding) bool { return f.Message != b[0].Message || SubjectUnlessInMessage(f) == "" }
	if !slices.ContainsFunc(b, needsOwnMessage) {
		p.Line(p.Wrap(display.Clean(b[0].Message), "  ", "  "))
		describe = func(f *model.Finding) string { return About(f.Object, PrintedSubject(f)) + folderSuffix(f) }
	}
	for _, f := range shown {
		p.Line(p.Wrap(describe(f)+PlaceSuffix(f.Position), "  - ", "    "))
		writeEvidence(p, f, "    ")
	}
	if more := len(b) - len(shown); more > 0 {
		p.Line("  - and " + display.Thousands(more) + " more (--limit 0 lists all)")
	}
}
