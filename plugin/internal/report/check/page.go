package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Text returns the report for a terminal: the verdict, what happens to machines, the findings and how to
// approve. A change may affect one Cluster or a thousand, so it takes the most detailed layout that fits.
func (d *Check) Text(style display.Style) string { return d.layoutText(style, d.chooseLayout(style)) }

// ScreenLines is one screen of 40 lines, less the summary on standard error.
const ScreenLines = 37

// layout says in how much detail the text report lists pools and findings.
type layout struct {
	// owners has a paragraph for each listed owner of machines: a Cluster or a NodePool.
	owners []ownerParagraph
	// unaffectedLine counts those that were left out of owners, if any.
	unaffectedLine string
	// findingsByRule shows only examples of the findings and notes of each rule.
	findingsByRule bool
	// poolsByCause gives a paragraph to each cause, instead of to each of the owners.
	poolsByCause bool
}

// chooseLayout gives up detail step by step, until the report fits on a screen.
func (d *Check) chooseLayout(style display.Style) layout {
	chosen := layout{owners: d.ownerParagraphs()}
	if style.Wide {
		return chosen
	}

	unaffected := len(lists.Filter(chosen.owners, func(o ownerParagraph) bool { return o.isUnaffected && !o.isNamespace }))
	chosen.owners = lists.Filter(chosen.owners, func(o ownerParagraph) bool { return !o.isUnaffected })
	if unaffected > 0 {
		proviso := VerdictOf(d).Proviso() // " as far as is known", or ""
		chosen.unaffectedLine = "Nothing rolls in " + d.ownerCountText(unaffected) + proviso + " (-o wide lists them)."
	}
	if d.fitsScreen(style, chosen) {
		return chosen
	}

	chosen.findingsByRule = true
	// Grouping by cause does not shorten one Cluster with few causes.
	cannotShrink := len(chosen.owners) <= 1 && d.countCauses() <= shownExamples
	if cannotShrink || d.fitsScreen(style, chosen) {
		return chosen
	}

	chosen.poolsByCause = true
	return chosen
}

// fitsScreen counts lines without wrapping, so that the layout does not depend on the terminal's width.
func (d *Check) fitsScreen(style display.Style, l layout) bool {
	style.Width = 0
	return len(l.owners) < ScreenLines && strings.Count(d.layoutText(style, l), "\n") <= ScreenLines
}

func (d *Check) countCauses() int {
	v := VerdictOf(d)
	return len(lists.FlatMap(v.Impact.sections(v.nodePoolEffects), Section.sharedCauses))
}

// layoutText returns the whole report in the given layout.
func (d *Check) layoutText(style display.Style, l layout) string {
	p := &display.Page{Style: style}
	v := VerdictOf(d)
	document.WriteVerdict(p, v.String())
	p.Labelled("assumes", v.Assumption())

	remarks := append(OmissionTexts(d, style), document.HiddenText(d.Findings(), style))
	if l.poolsByCause {
		writeSections(p, v.Sections(p.Limit))
		writeParagraph(p, slices.Concat(createdLines(d), d.quietLines(style))...)
		remarks = append(remarks, "-o wide shows each Cluster and NodePool, with the order of the steps.")
	} else {
		for _, owner := range l.owners {
			owner.write(p)
		}
	}
	writeParagraph(p, d.PoolNotes(style)...)
	writeParagraph(p, l.unaffectedLine)
	sections, alsoIfAccepted := v.SectionsIfAccepted(p.Limit)
	writeSections(p, sections)
	writeParagraph(p, alsoIfAccepted...)

	if l.findingsByRule {
		writeBriefFindings(p, d)
		writeNotes(p, BriefNotes(d, style))
	} else {
		document.WriteFindings(p, d.shortenedFindings())
		writeNotes(p, notesToShow(d, style))
	}
	writeChangeList(p, d)
	document.WriteSection(p, "Notes", remarks...)
	writeNext(p, d)
	return p.String()
}

// writeParagraph writes the lines that are not empty.
func writeParagraph(p *display.Page, lines ...string) {
	for i, text := range lists.Filter(lines, func(text string) bool { return text != "" }) {
		if i == 0 {
			p.BlankLine()
		}
		p.Line(p.Wrap(display.Clean(text), "", "  "))
	}
}

// ownerParagraph is the paragraph about one Cluster or NodePool.
type ownerParagraph struct {
	// rank is the HarmRank of its pools.
	rank         int
	isUnaffected bool
	// isNamespace is true for the paragraph about the pools whose Cluster is unknown.
	isNamespace bool
	write       func(*display.Page)
}

// ownerParagraphs returns a paragraph for each Cluster and NodePool, the most severe outcome first.
func (d *Check) ownerParagraphs() []ownerParagraph {
	v := VerdictOf(d)
	plan := d.indexPlan()
	var paragraphs []ownerParagraph
	for _, s := range ClusterSummaries(d) {
		quiet := plan.quietRows(s.Rollouts)
		paragraphs = append(paragraphs, ownerParagraph{
			rank:         HarmRank(s.Rollouts...),
			isUnaffected: s.isUnaffected() && len(quiet) == 0,
			isNamespace:  s.name == "",
			write:        func(p *display.Page) { writeClusterSummary(p, v.pending, s, quiet) },
		})
	}
	paragraphs = append(paragraphs, d.planParagraphs()...)
	for _, pool := range NodePools(d) {
		prediction := pool.NodePool()
		paragraphs = append(paragraphs, ownerParagraph{
			rank:         HarmRank(*pool.Rollout),
			isUnaffected: !hasNews(*pool.Rollout) && prediction.Change == "unchanged" && len(prediction.Reasons) == 0,
			write:        func(p *display.Page) { writeNodePool(p, v, pool, plan[poolplan.KeyOf(pool.Rollout)]) },
		})
	}
	slices.SortStableFunc(paragraphs, func(a, b ownerParagraph) int { return a.rank - b.rank })
	return paragraphs
}

// ownerCountText returns n with the noun that fits the report: Clusters, NodePools or both.
func (d *Check) ownerCountText(n int) string {
	switch {
	case len(d.NodePools) == 0:
		return display.Count(n, "Cluster")
	case len(d.Rollouts) == 0:
		return display.Count(n, document.NodePoolKind)
	case n == 1:
		return "1 Cluster or NodePool"
	}
	return display.Thousands(n) + " Clusters and NodePools"
}

// writeSections writes one paragraph for each cause.
func writeSections(p *display.Page, sections []Section) {
	for _, s := range sections {
		p.BlankLine()
		p.Line(p.Yellow(p.Wrap(s.Title(), "", "  ")))
		for _, f := range s.Facts(document.Context{Style: p.Style}) {
			if f.Label == "" {
				writeState(p, f, "  ")
			} else {
				p.Labelled(f.Label, f.Text)
			}
		}
	}
}

// createdLines names the new Clusters that are accepted, the new pools of existing Clusters, and the new NodePools.
func createdLines(d *Check) []string {
	var clusters, pools []string
	for _, s := range ClusterSummaries(d) {
		switch {
		case s.isRefused(): // nothing is created
		case s.IsNewCluster():
			clusters = append(clusters, s.namespace+"/"+s.name)
		default:
			for _, r := range lists.Filter(s.Rollouts, isNew) {
				pools = append(pools, fullName(r)+poolNotesSuffix(r))
			}
		}
	}
	for _, pool := range NodePools(d) {
		if isCreated(pool.NodePool()) {
			pools = append(pools, NodePoolName(pool)+poolNotesSuffix(*pool.Rollout))
		}
	}
	var out []string
	if len(clusters) > 0 {
		out = append(out, "New Clusters: "+display.Some(clusters, shownExamples)+".")
	}
	if len(pools) > 0 {
		out = append(out, "New pools: "+display.Some(pools, shownExamples)+".")
	}
	return out
}
