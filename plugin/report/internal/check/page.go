package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// ScreenLines is one screen of 40 lines, less the summary on standard error.
const ScreenLines = 38

// Text writes the verdict, what happens to machines, the findings and how to approve.
// It goes Cluster by Cluster while that fits on a screen, and cause by cause otherwise.
func (d *Check) Text(style display.Style) string {
	blocks, idle := d.blocks(), ""
	touched := lists.Filter(blocks, func(b block) bool { return !b.idle })
	untouched := len(blocks) - len(touched)
	byCluster := func(p *display.Page) {
		for _, b := range blocks {
			b.write(p)
		}
		writeParagraph(p, idle)
	}
	inFull := func(p *display.Page) { writeFullFindings(p, d) }
	inBrief := func(p *display.Page) { writeBriefFindings(p, d) }
	fits := func(findings func(*display.Page)) bool {
		unwrapped := style
		unwrapped.Width = 0
		return len(blocks) < ScreenLines && strings.Count(d.page(unwrapped, byCluster, findings), "\n") <= ScreenLines
	}
	if !style.Wide && untouched > 0 && (untouched > display.Few || !fits(inFull)) {
		blocks, idle = touched, "Not affected"+VerdictOf(d).Proviso()+": "+d.owners(untouched)+" (-o wide lists them)."
	}
	switch {
	case style.Wide || !d.repeatsCause(style.Limit) && fits(inFull):
		return d.page(style, byCluster, inFull)
	case len(blocks) <= 1 && len(lists.Concat(VerdictOf(d).Impact.sections(), Section.reasons)) <= shownExamples || fits(inBrief):
		return d.page(style, byCluster, inBrief)
	}
	return d.page(style, func(p *display.Page) { writeSections(p, d) }, inBrief)
}

func (d *Check) page(style display.Style, pools, findings func(*display.Page)) string {
	p := &display.Page{Style: style}
	if verdict := d.Verdict(); verdict != "" {
		p.Line(p.Bold(p.Wrap("Verdict: "+verdict, "", "  ")))
		p.Labelled("assumes", d.Assumption())
		p.Labelled("next", VerdictOf(d).NextStep())
	}
	pools(p)
	findings(p)
	writeDispositions(p, d)
	writeParagraph(p, CoverageOf(d, style)...)
	if guide := VerdictOf(d).Guide(); guide != "" {
		writeParagraph(p, "Help: "+guide)
	}
	for i, command := range d.Approve {
		writeParagraph(p, ApproveIntro(i))
		p.Line("  " + p.Cyan(display.Clean(command))) // never wrapped: it is for copying
	}
	return p.String()
}

// repeatsCause reports whether the gate refuses several pools for one edited line.
func (d *Check) repeatsCause(limit int) bool {
	refusals := lists.Filter(d.Findings(), func(f *model.Finding) bool { return gate.Approvable(f.Rule) && f.Line > 0 && f.Suppressed == nil })
	return limit > 0 && len(lists.Groups(refusals, func(f *model.Finding) model.Position { return f.Position })) < len(refusals)
}

// ApproveIntro is the sentence before the first approve command, or before another.
func ApproveIntro(alternative int) string {
	if alternative > 0 {
		return "Or approve exactly what this run saw:"
	}
	return "To approve, run this and commit the files that it writes:"
}

// writeParagraph writes the lines that are not empty.
func writeParagraph(p *display.Page, lines ...string) {
	for i, text := range lists.Filter(lines, func(text string) bool { return text != "" }) {
		if i == 0 {
			p.Gap()
		}
		p.Line(p.Wrap(display.Clean(text), "", "  "))
	}
}

func writeFullFindings(p *display.Page, d *Check) {
	of := document.Apart(p.Style, func(f *model.Finding) document.Gist {
		if gate.Approvable(f.Rule) { // its message is the pool's name and size
			return document.Gist{}
		}
		return document.FindingGist(f)
	})
	if text := document.GroupsText(document.Alike(withoutRepeatedFixes(d.withoutCauses()), of), nil, p.Style); text != "" {
		p.Gap()
		p.WriteString(text)
	}
	writeNotes(p, notesOf(d, p.Style))
}

// block is the paragraph about one Cluster or NodePool.
type block struct {
	// rank is the index of its first outcome.
	rank  int
	idle  bool
	write func(*display.Page)
}

// Rank is the first place in Outcomes that one of the pools has, or the one after the last.
func Rank(pools ...rollout.Rollout) int {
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

// blocks lists the paragraphs, deletions first.
func (d *Check) blocks() []block {
	var blocks []block
	for _, s := range Outlooks(d) {
		r := Rank(s.Rollouts...)
		blocks = append(blocks, block{r, r == len(Outcomes) && (s.Change == nil || !s.changed()), func(p *display.Page) { writeOutlook(p, s) }})
	}
	proviso := VerdictOf(d).Proviso()
	for _, n := range d.NodePools {
		r := Rank(*verdict.OfNodePool(n).Rollout)
		blocks = append(blocks, block{r, r == len(Outcomes) && n.Change == "unchanged" && len(n.Reasons) == 0, func(p *display.Page) { writeNodePool(p, n, proviso) }})
	}
	slices.SortStableFunc(blocks, func(a, b block) int { return a.rank - b.rank })
	return blocks
}

// owners counts things that are Clusters or NodePools.
func (d *Check) owners(n int) string {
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
	sections, rest := VerdictOf(d).Impact.Limited(p.Limit)
	for _, s := range sections {
		p.Gap()
		p.Line(p.Yellow(p.Wrap(s.Title(), "", "  ")))
		for _, f := range s.Facts(document.Context{Style: p.Style}) {
			p.Labelled(f.Label, f.Text)
		}
	}
	writeParagraph(p, slices.Concat(rest, Created(d), []string{"-o wide shows each Cluster and NodePool, with the order of the steps."})...)
}

// Limited keeps the largest causes of each outcome, and sums up the others.
func (m Impact) Limited(limit int) (shown []Section, rest []string) {
	for _, same := range lists.Groups(m.sections(), func(s Section) string { return s.heading }) {
		if limit > 0 && len(same) > limit+1 {
			pools := lists.Concat(same[limit:], func(s Section) []rollout.Rollout { return s.Pools })
			rest = append(rest, same[0].heading+" for "+display.Count(len(same)-limit, "more cause")+": "+Extent(pools)+" (--limit 0 names all).")
			same = same[:limit]
		}
		shown = append(shown, same...)
	}
	return shown, rest
}

// Created names the new Clusters that are accepted, and the new pools of the others.
func Created(d *Check) []string {
	var clusters, pools []string
	for _, s := range Outlooks(d) {
		switch {
		case s.refused():
		case s.creates():
			clusters = append(clusters, s.namespace+"/"+s.name)
		default:
			for _, r := range lists.Filter(s.Rollouts, isNew) {
				pools = append(pools, fullName(r)+sizeNote(r))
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
