package report

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/verdict"
)

// screenLines is one screen of 40 lines, less the summary on standard error.
const screenLines = 38

// Text writes the verdict, what happens to machines, the findings and how to approve.
// It goes Cluster by Cluster while that fits on a screen, and cause by cause otherwise.
func (d *Check) Text(style Style) string {
	blocks, idle := d.blocks(), ""
	touched := lists.Filter(blocks, func(b block) bool { return !b.idle })
	untouched := len(blocks) - len(touched)
	byCluster := func(p *page) {
		for _, b := range blocks {
			b.write(p)
		}
		p.paragraph(idle)
	}
	inFull := func(p *page) { p.fullFindings(d) }
	inBrief := func(p *page) { p.briefFindings(d) }
	fits := func(findings func(*page)) bool {
		unwrapped := style
		unwrapped.Width = 0
		return len(blocks) < screenLines && strings.Count(d.page(unwrapped, byCluster, findings), "\n") <= screenLines
	}
	if !style.Wide && untouched > 0 && (untouched > few || !fits(inFull)) {
		blocks, idle = touched, "Not affected"+d.proviso()+": "+d.owners(untouched)+" (-o wide lists them)."
	}
	switch {
	case style.Wide || !d.repeatsCause(style.Limit) && fits(inFull):
		return d.page(style, byCluster, inFull)
	case len(blocks) <= 1 && len(lists.Concat(d.impact().sections(), section.reasons)) <= shownExamples || fits(inBrief):
		return d.page(style, byCluster, inBrief)
	}
	return d.page(style, func(p *page) { p.sections(d) }, inBrief)
}

func (d *Check) page(style Style, pools, findings func(*page)) string {
	p := &page{Style: style}
	if verdict := d.Verdict(); verdict != "" {
		p.line(p.Bold(p.Wrap("Verdict: "+verdict, "", "  ")))
	}
	pools(p)
	findings(p)
	p.dispositions(d)
	p.paragraph(d.coverage(style)...)
	for i, command := range d.Approve {
		p.paragraph(approveIntro(i))
		p.line("  " + p.Cyan(Clean(command))) // never wrapped: it is for copying
	}
	return p.String()
}

// repeatsCause reports whether the gate refuses several pools for one edited line.
func (d *Check) repeatsCause(limit int) bool {
	refusals := lists.Filter(d.Findings(), func(f *checks.Finding) bool { return gate.Approvable(f.Rule) && f.Line > 0 && f.Suppressed == nil })
	return limit > 0 && len(lists.Groups(refusals, func(f *checks.Finding) checks.Position { return f.Position })) < len(refusals)
}

func approveIntro(alternative int) string {
	if alternative > 0 {
		return "Or approve exactly what this run saw:"
	}
	return "To approve, run this and commit the files that it writes:"
}

// paragraph writes the lines that are not empty.
func (p *page) paragraph(lines ...string) {
	for i, text := range lists.Filter(lines, func(text string) bool { return text != "" }) {
		if i == 0 {
			p.gap()
		}
		p.line(p.Wrap(Clean(text), "", "  "))
	}
}

func (p *page) fullFindings(d *Check) {
	of := apart(p.Style, func(f *checks.Finding) gist {
		if gate.Approvable(f.Rule) { // its message is the pool's name and size
			return gist{}
		}
		return findingGist(f)
	})
	if text := groupsText(alike(d.withoutCauses(), of), d.unreported(p.Style), p.Style); text != "" {
		p.gap()
		p.WriteString(text)
	}
}

// withoutCauses are the findings for a page that has named the cause of each rollout.
func (d *Check) withoutCauses() []*checks.Finding {
	summaries := map[string]string{}
	for _, pools := range d.impact() {
		for _, r := range pools {
			summaries[r.Cause()] = ": " + r.Summary()
		}
	}
	return lists.Map(d.Findings(), func(f *checks.Finding) *checks.Finding {
		if summary, ok := summaries[f.About]; ok && f.About != "" && gate.Approvable(f.Rule) {
			short := *f
			short.Message = strings.Replace(f.Message, summary, "", 1)
			return &short
		}
		return f
	})
}

// block is the paragraph about one Cluster or NodePool.
type block struct {
	// rank is the index of its first outcome.
	rank  int
	idle  bool
	write func(*page)
}

func rank(pools ...rollout.Rollout) int {
	first := len(outcomes)
	for i := range pools {
		answer := answerOf(pools[i])
		for k, o := range outcomes[:first] {
			if o.answer == answer {
				first = k
			}
		}
	}
	return first
}

// blocks lists the paragraphs, deletions first.
func (d *Check) blocks() []block {
	var blocks []block
	for _, s := range d.outlooks() {
		r := rank(s.rollouts...)
		blocks = append(blocks, block{r, r == len(outcomes) && (s.change == nil || !s.changed()), func(p *page) { p.outlook(s) }})
	}
	proviso := d.proviso()
	for _, n := range d.NodePools {
		r := rank(*verdict.OfNodePool(n).Rollout)
		blocks = append(blocks, block{r, r == len(outcomes) && n.Change == "unchanged" && len(n.Reasons) == 0, func(p *page) { p.nodePool(n, proviso) }})
	}
	slices.SortStableFunc(blocks, func(a, b block) int { return a.rank - b.rank })
	return blocks
}

// owners counts things that are Clusters or NodePools.
func (d *Check) owners(n int) string {
	switch {
	case len(d.NodePools) == 0:
		return count(n, "Cluster")
	case len(d.Rollouts) == 0:
		return count(n, nodePoolKind)
	}
	return thousands(n) + " Clusters and NodePools"
}

// sections writes one paragraph for each cause.
func (p *page) sections(d *Check) {
	sections, rest := d.impact().limited(p.Limit)
	for _, s := range sections {
		p.gap()
		p.line(p.Yellow(p.Wrap(s.title(), "", "  ")))
		for _, f := range s.facts(Context{Style: p.Style}) {
			p.labelled(f.Label, f.Text)
		}
	}
	p.paragraph(append(rest, d.created(), "-o wide shows each Cluster and NodePool, with the order of the steps.")...)
}

// limited keeps the largest causes of each outcome, and sums up the others.
func (m impact) limited(limit int) (shown []section, rest []string) {
	for _, same := range lists.Groups(m.sections(), func(s section) string { return s.heading }) {
		if limit > 0 && len(same) > limit+1 {
			pools := lists.Concat(same[limit:], func(s section) []rollout.Rollout { return s.pools })
			rest = append(rest, same[0].heading+" for "+count(len(same)-limit, "more cause")+": "+extent(pools)+" (--limit 0 names all).")
			same = same[:limit]
		}
		shown = append(shown, same...)
	}
	return shown, rest
}

func (d *Check) created() string {
	var list []*CheckedCluster
	for i := range d.Clusters {
		if c := &d.Clusters[i]; c.Kind == topology.Create && !c.Refused {
			list = append(list, c)
		}
	}
	if len(list) == 0 {
		return ""
	}
	return "New Clusters: " + someOf(list, shownExamples, func(c *CheckedCluster) string { return qualified(c.New.Ref()) }) + "."
}
