package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// ScreenLines is one screen of 40 lines, less the summary on standard error.
const ScreenLines = 38

// Text returns the verdict, what happens to machines, the findings and how to approve. It has a
// paragraph for each Cluster if that fits on a screen, and otherwise one for each cause.
func (d *Check) Text(style display.Style) string {
	paragraphs := d.ownerParagraphs()
	unaffectedLine := ""
	affected := lists.Filter(paragraphs, func(b ownerParagraph) bool { return !b.isUnaffected })
	unaffectedCount := len(paragraphs) - len(affected)
	writeByCluster := func(p *display.Page) {
		for _, b := range paragraphs {
			b.write(p)
		}
		writeParagraph(p, unaffectedLine)
	}
	writeAllFindings := func(p *display.Page) { writeFullFindings(p, d) }
	writeGroupedFindings := func(p *display.Page) { writeBriefFindings(p, d) }
	fitsScreen := func(findings func(*display.Page)) bool {
		unwrapped := style
		unwrapped.Width = 0
		return len(paragraphs) < ScreenLines && strings.Count(d.fullText(unwrapped, writeByCluster, findings), "\n") <= ScreenLines
	}

	// Replace the unaffected Clusters by their number if they are many, or if space is short.
	if !style.Wide && unaffectedCount > 0 && (unaffectedCount > display.Few || !fitsScreen(writeAllFindings)) {
		paragraphs = affected
		unaffectedLine = "Not affected" + VerdictOf(d).Proviso() + ": " + d.ownerCountText(unaffectedCount) + " (-o wide lists them)."
	}

	// Use the most detailed layout that fits. Grouping by cause does not shorten one Cluster with few causes.
	if style.Wide || !d.repeatsCause(style.Limit) && fitsScreen(writeAllFindings) {
		return d.fullText(style, writeByCluster, writeAllFindings)
	}
	isSmall := len(paragraphs) <= 1 && len(lists.FlatMap(VerdictOf(d).Impact.sections(), Section.sharedCauses)) <= shownExamples
	if isSmall || fitsScreen(writeGroupedFindings) {
		return d.fullText(style, writeByCluster, writeGroupedFindings)
	}
	return d.fullText(style, func(p *display.Page) { writeSections(p, d) }, writeGroupedFindings)
}

// fullText returns the whole report, with the given writers for the pools and the findings.
func (d *Check) fullText(style display.Style, writePools, writeFindings func(*display.Page)) string {
	p := &display.Page{Style: style}
	if verdict := d.Verdict(); verdict != "" {
		p.Line(p.Bold(p.Wrap("Verdict: "+verdict, "", "  ")))
		p.Labelled("assumes", d.Assumption())
		p.Labelled("next", VerdictOf(d).NextStep())
	}
	writePools(p)
	writeFindings(p)
	writeDispositions(p, d)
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

// repeatsCause reports whether one edited line causes several findings that need an approval, so that
// grouping by cause is clearer. It is false if limit (--limit) is 0, which asks for every finding.
func (d *Check) repeatsCause(limit int) bool {
	refusals := lists.Filter(d.Findings(), func(f *model.Finding) bool { return gate.Approvable(f.Rule) && f.Line > 0 && f.Suppressed == nil })
	return limit > 0 && len(lists.GroupBy(refusals, func(f *model.Finding) model.Position { return f.Position })) < len(refusals)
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

func writeFullFindings(p *display.Page, d *Check) {
	keyOf := document.UnlessWide(p.Style, func(f *model.Finding) document.GroupKey {
		if gate.Approvable(f.Rule) { // not grouped, since its message has the pool's name and size
			return document.GroupKey{}
		}
		return document.FindingKey(f)
	})
	findings := d.withoutRepeatedSteps(withoutRepeatedFixes(d.shortenedFindings()))
	if text := document.GroupsText(document.GroupByKey(findings, keyOf), nil, p.Style); text != "" {
		p.BlankLine()
		p.WriteString(text)
	}
	writeNotes(p, notesOf(d, p.Style))
}

// ownerParagraph is the paragraph about one Cluster or NodePool.
type ownerParagraph struct {
	// rank is the OutcomeRank of its pools.
	rank         int
	isUnaffected bool
	write        func(*display.Page)
}

// OutcomeRank returns the index in Outcomes of the most severe outcome of the pools. It returns len(Outcomes)
// if none is affected.
func OutcomeRank(pools ...rollout.Rollout) int {
	first := len(Outcomes)
	for i := range pools {
		answer := AnswerOf(pools[i])
		for k, o := range Outcomes[:first] {
			if o.Answer == answer {
				first = k
			}
		}
	}
	return first
}

// ownerParagraphs returns a paragraph for each Cluster and NodePool, the most severe outcome first.
func (d *Check) ownerParagraphs() []ownerParagraph {
	var paragraphs []ownerParagraph
	for _, s := range ClusterSummaries(d) {
		r := OutcomeRank(s.Rollouts...)
		isUnaffected := r == len(Outcomes) && (s.Change == nil || !s.isChanged())
		paragraphs = append(paragraphs, ownerParagraph{r, isUnaffected, func(p *display.Page) { writeClusterSummary(p, s) }})
	}
	proviso := VerdictOf(d).Proviso()
	for _, pool := range NodePools(d) {
		n := pool.NodePool()
		r := OutcomeRank(*pool.Rollout)
		isUnaffected := r == len(Outcomes) && n.Change == "unchanged" && len(n.Reasons) == 0
		paragraphs = append(paragraphs, ownerParagraph{r, isUnaffected, func(p *display.Page) { writeNodePool(p, pool, proviso) }})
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
	}
	return display.Thousands(n) + " Clusters and NodePools"
}

// writeSections writes one paragraph for each cause.
func writeSections(p *display.Page, d *Check) {
	sections, omitted := VerdictOf(d).Impact.LargestSections(p.Limit)
	for _, s := range sections {
		p.BlankLine()
		p.Line(p.Yellow(p.Wrap(s.Title(), "", "  ")))
		for _, f := range s.Facts(document.Context{Style: p.Style}) {
			p.Labelled(f.Label, f.Text)
		}
	}
	writeParagraph(p, slices.Concat(omitted, CreatedLines(d), []string{"-o wide shows each Cluster and NodePool, with the order of the steps."})...)
}

// LargestSections returns up to limit sections of each outcome, and sentences that count the others.
func (m Impact) LargestSections(limit int) (shown []Section, omitted []string) {
	for _, same := range lists.GroupBy(m.sections(), func(s Section) string { return s.heading }) {
		if limit > 0 && len(same) > limit+1 {
			pools := lists.FlatMap(same[limit:], func(s Section) []rollout.Rollout { return s.Pools })
			omitted = append(omitted, same[0].heading+" for "+display.Count(len(same)-limit, "more cause")+": "+MachinesAndPoolsText(pools)+" (--limit 0 lists all).")
			same = same[:limit]
		}
		shown = append(shown, same...)
	}
	return shown, omitted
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
