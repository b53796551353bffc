package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// writeBriefFindings writes a few blocks of each rule, each with a few examples.
func writeBriefFindings(p *display.Page, d *Check) {
	for _, g := range RuleGroups(d) {
		if document.IsHidden(g[0]) {
			continue
		}
		blocks, omitted := g.FirstBlocks(p.Style)
		for _, b := range blocks {
			document.WriteBlock(p, b, RuleGroup(b).Examples(p.Limit))
		}
		if omitted > 0 {
			p.Line(p.Wrap("and "+display.Count(omitted, "more finding")+" of this rule (--limit 0 lists all)", "  ", "    "))
		}
	}
}
