package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// Text returns the report for a terminal: the verdict, what happens to machines, the findings and how to
// approve. A change may affect one Cluster or a thousand, so it takes the most detailed layout that fits.
func (d *Check) Text(style display.Style) string { return d.layoutText(style, d.chooseLayout(style)) }

// ScreenLines is one screen of 40 lines, less the summary on standard error.
const ScreenLines = 38

// layout says in how much detail the text report lists pools and findings.
type layout struct {
	// owners has a paragraph for each listed owner of machines: a Cluster or a NodePool.
	owners []ownerParagraph
	// unaffectedLine counts those that were left out of owners, if any.
	unaffectedLine string
	// findingsByRule gives a paragraph to each rule, instead of to each finding.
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

	affected := lists.Filter(chosen.owners, func(o ownerParagraph) bool { return !o.isUnaffected })
	unaffected := len(chosen.owners) - len(affected)
	if unaffected > display.Few || (unaffected > 0 && !d.fitsScreen(style, chosen)) {
		chosen.owners = affected
		proviso := VerdictOf(d).Proviso() // " as far as is known", or ""
		chosen.unaffectedLine = "Not affected" + proviso + ": " + d.ownerCountText(unaffected) + " (-o wide lists them)."
	}
	if !d.repeatsCause(style.Limit) && d.fitsScreen(style, chosen) {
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
	return len(lists.FlatMap(VerdictOf(d).Impact.sections(), Section.sharedCauses))
}

// repeatsCause reports whether one edited line causes several findings that need an approval, so that
// grouping by cause is clearer. It is false if limit (--limit) is 0, which asks for every finding.
func (d *Check) repeatsCause(limit int) bool {
	if limit <= 0 {
		return false
	}
	unapproved := lists.Filter(d.Findings(), func(f *model.Finding) bool { return gate.Approvable(f.Rule) && f.Line > 0 && f.Suppressed == nil })
	byPosition := lists.GroupBy(unapproved, func(f *model.Finding) model.Position { return f.Position })
	return len(byPosition) < len(unapproved)
}

// layoutText returns the whole report in the given layout.
func (d *Check) layoutText(style display.Style, l layout) string {
	p := &display.Page{Style: style}
	opening := OpeningOf(d)
	record := opening.Record
	if verdict := d.Verdict(); verdict != "" {
		p.Line(p.Bold(p.Wrap("Verdict: "+verdict, "", "  ")))
		p.Labelled("assumes", d.Assumption())
		p.Labelled("next", opening.Next)
	}

	for _, step := range ManualSteps(d, record, style) {
		p.Labelled("to do", step)
	}
	findings := d.shortenedFindings()
	p.WriteString(l.findingsText(style, record, lists.Filter(findings, opening.Leads)))

	if l.poolsByCause {
		writeSections(p, record, d)
	} else {
		for _, owner := range l.owners {
			owner.write(p, record)
		}
		writeParagraph(p, l.unaffectedLine)
	}

	sections, remarks := VerdictOf(d).SectionsIfAccepted(p.Limit)
	writeEachSection(p, record, sections)
	writeParagraph(p, remarks...)

	if text := l.findingsText(style, record, slices.DeleteFunc(findings, opening.Leads)); text != "" {
		p.BlankLine()
		p.WriteString(text)
	}
	writeNotes(p, record, l.notes(d, style))

	writeChangeList(p, d)
	writeParagraph(p, OmissionTexts(d, style)...)
	if guide := VerdictOf(d).Guide(); guide != "" {
		writeParagraph(p, "Help: "+guide)
	}
	for i, command := range d.Approve {
		writeParagraph(p, ApproveIntro(i))
		p.Line("  " + p.Cyan(display.Clean(command))) // never wrapped: it is for copying
	}
	return p.String()
}

// ApproveIntro returns the sentence before the approve command with the given index.
func ApproveIntro(alternative int) string {
	if alternative > 0 {
		return "Or run this, to approve exactly the changes that this report lists:"
	}
	return "To approve, run this and commit the files that it writes:"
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
	// rank is the OutcomeRank of its pools.
	rank         int
	isUnaffected bool
	write        func(*display.Page, *said.Record)
}

// ownerParagraphs returns a paragraph for each Cluster and NodePool, the most severe outcome first.
func (d *Check) ownerParagraphs() []ownerParagraph {
	var paragraphs []ownerParagraph
	for _, s := range ClusterSummaries(d) {
		topologyChanges := s.Change != nil && s.isChanged()
		paragraphs = append(paragraphs, ownerParagraph{
			rank:         OutcomeRank(s.Rollouts...),
			isUnaffected: !topologyChanges && noneAffected(s.Rollouts...),
			write:        func(p *display.Page, record *said.Record) { writeClusterSummary(p, record, s) },
		})
	}

	proviso := VerdictOf(d).Proviso()
	for _, pool := range NodePools(d) {
		prediction := pool.NodePool()
		paragraphs = append(paragraphs, ownerParagraph{
			rank:         OutcomeRank(*pool.Rollout),
			isUnaffected: noneAffected(*pool.Rollout) && prediction.Change == "unchanged" && len(prediction.Reasons) == 0,
			write:        func(p *display.Page, record *said.Record) { writeNodePool(p, record, pool, proviso) },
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
func writeSections(p *display.Page, record *said.Record, d *Check) {
	sections, omitted := VerdictOf(d).Sections(p.Limit)
	writeEachSection(p, record, sections)
	writeParagraph(p, slices.Concat(omitted, CreatedLines(d), []string{"-o wide shows each Cluster and NodePool, with the order of the steps."})...)
}

func writeEachSection(p *display.Page, record *said.Record, sections []Section) {
	for _, s := range sections {
		p.BlankLine()
		p.Line(p.Yellow(p.Wrap(s.Title(), "", "  ")))
		for _, f := range s.Facts(document.Context{Style: p.Style}) {
			p.Labelled(f.Label, record.Abbreviated(f.Text))
		}
		s.RecordIn(record)
	}
}

// CreatedLines names the new Clusters that are accepted, and the new pools of existing Clusters.
func CreatedLines(d *Check) []string {
	var clusters, pools []string
	for _, s := range ClusterSummaries(d) {
		switch {
		case s.isRefused(): // nothing is created
		case s.isNewCluster():
			clusters = append(clusters, s.namespace+"/"+s.name)
		default:
			for _, r := range lists.Filter(s.Rollouts, isNew) {
				pools = append(pools, fullName(r)+poolNotesSuffix(r))
			}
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
