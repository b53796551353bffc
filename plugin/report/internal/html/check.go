package html

import (
	"cmp"
	_ "embed"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// checkPage is the data for the template check.html.
type checkPage struct {
	*check.Check
	Version     string
	Style       template.CSS
	VerdictLine string
	// Next says how to supply the input that an unknown verdict lacks.
	Next string
	// Guide is the address of the help page, if the change is blocked.
	Guide string
	// Cards has up to maxCards Clusters, and More counts the others. Open expands the cards.
	Cards     []checkCard
	More      int
	Open      bool
	NodePools []nodePoolEntry
	// Causes and Affected summarize all Clusters, by cause and by pool. Remarks say what was left out.
	Causes   []checkCause
	Affected []affectedRow
	Remarks  []string
	Examples []document.Entry
	Missing  check.Notes
	// Script sorts the table. The page's security policy allows only the script with this Hash.
	Script template.JS
	Hash   string
}

// checkCause is a section of the report.
type checkCause struct {
	Title string
	Facts []check.Fact
}

var (
	//go:embed assets/check.js
	checkScript string
	//go:embed assets/check.css
	checkStyle template.CSS
)

// checkCard is one Cluster.
type checkCard struct {
	Anchor, Title, About, Answer, Tone string
	Rows                               []checkRow
	Steps, Notes, Edits                []string
}

// checkRow is one pool of a card. Tone is the CSS class for its color.
type checkRow struct {
	Name, Kind, Machines, Answer, Tone string
}

// nodePoolEntry is one NodePool. Reasons are those that the page does not show among its Causes.
type nodePoolEntry struct {
	Name, Change, Verdict string
	Reasons               []string
}

func newCheckPage(d *check.Check, c document.Context) *checkPage {
	v := check.VerdictOf(d)
	sections, omitted := v.Impact.LargestSections(c.Style.Limit)
	p := &checkPage{
		Next: v.NextStep(), Guide: v.Guide(),
		Check: d, Version: c.Version, Style: htmlStyle + checkStyle, VerdictLine: cmp.Or(v.String(), "the input has no pools"),
		Causes:   lists.Map(sections, func(s check.Section) checkCause { return checkCause{s.Title(), s.Facts(c)} }),
		Affected: affectedRows(v.Impact), Remarks: append(omitted, check.OmissionTexts(d, c.Style)...), Missing: check.BriefNotes(d, c.Style),
	}
	if len(p.Affected) > 1 {
		p.Script, p.Hash = scriptWithHash(checkScript)
	}

	for _, g := range check.RuleGroups(d) {
		// Findings that differ only in their object become one entry. Otherwise a few examples are
		// shown.
		if entries := document.Entries(g, c.Style); len(entries) == 1 && len(g) > 1 {
			p.Examples = append(p.Examples, entries...)
			continue
		}
		shown := g.Examples(c.Style.Limit)
		for _, f := range shown {
			e := document.Entry{Finding: *f}
			e.Subject = document.SubjectUnlessInMessage(f)
			e.Message = document.Message(f)
			p.Examples = append(p.Examples, e)
		}
		if more := len(g) - len(shown); more > 0 {
			p.Examples[len(p.Examples)-1].Message += " (and " + display.Count(more, "more finding") + " of this rule)"
		}
	}

	for _, pool := range check.NodePools(d) {
		p.NodePools = append(p.NodePools, nodePoolEntry{
			Name: check.NodePoolName(pool), Change: pool.NodePool().Change,
			Verdict: check.NodePoolVerdictText(pool, v.Proviso()), Reasons: check.OtherReasons(c, pool),
		})
	}

	all := check.ClusterSummaries(d)
	slices.SortStableFunc(all, func(a, b check.ClusterSummary) int {
		return check.OutcomeRank(a.Rollouts...) - check.OutcomeRank(b.Rollouts...)
	})
	p.Open = len(all) <= maxOpenCards
	p.More = max(0, len(all)-maxCards)
	for i, s := range all[:len(all)-p.More] {
		p.Cards = append(p.Cards, newCheckCard(i+1, s))
	}
	return p
}

// answerStyles gives each answer a color class and a word, the worst first. The class "alert" is for trouble,
// "move" for a change, and "rest" for no change.
var answerStyles = []struct {
	answer     rollout.Answer
	tone, text string
}{
	{check.Deleted, "alert", "deletes"}, {rollout.Refused, "alert", "refused"}, {rollout.Yes, "move", "rolls"}, {check.Later, "move", "rolls later"}, {rollout.Unknown, "alert", "unknown"}, {rollout.No, "rest", "stays"},
}

// newCheckCard returns the card of the i-th Cluster. Its color is that of the worst answer of its
// pools.
func newCheckCard(i int, s check.ClusterSummary) checkCard {
	c := checkCard{Anchor: fmt.Sprintf("cluster-%d", i), Title: s.Title(), About: s.ChangeText(), Tone: "rest"}
	var answers []string
	for _, t := range answerStyles {
		list := s.PoolsWithAnswer(t.answer)
		if len(list) == 0 {
			continue
		}
		if len(answers) == 0 {
			c.Tone = t.tone
		}
		if t.answer == rollout.No {
			t.text += s.Proviso
		} else {
			answers = append(answers, t.text+": "+check.MachinesAndPoolsText(list))
		}
		for _, r := range list {
			c.Rows = append(c.Rows, newCheckRow(r, t.tone, t.text))
		}
	}
	c.Answer = cmp.Or(strings.Join(answers, "; "), "nothing rolls"+s.Proviso)
	if s.Change == nil {
		return c
	}
	if text := s.WhyNotPlanned(); text != "" {
		c.Answer = text
	}
	c.Steps, c.Notes, c.Edits = s.Steps(), s.Remarks(), s.NextEdits()
	return c
}

func newCheckRow(r rollout.Rollout, tone, answer string) checkRow {
	row := checkRow{Name: r.Label(), Kind: r.Kind, Machines: "?", Answer: answer, Tone: tone}
	if r.New {
		row.Answer = "new"
	} else if check.AnswerOf(r) == check.Deleted {
		row.Answer = "deleted"
	}
	if r.Machines != nil {
		row.Machines = display.Thousands(*r.Machines)
	}
	if !r.Due.IsZero() {
		row.Answer += ", at " + r.Due.Format(time.RFC3339)
	}
	if r.Stuck {
		row.Answer += ", and gets stuck"
	}
	if r.How == rollout.OnDelete {
		row.Answer += " when you delete the machines"
	}
	row.Answer += check.UpdateExtensionCaveat([]rollout.Rollout{r})
	return row
}
