package report

import (
	"cmp"
	"crypto/sha256"
	_ "embed" // for the script and the style sheet
	"encoding/base64"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
)

// checkPage is what the page shows of a check.
type checkPage struct {
	*Check
	// proviso is that of the check, found once.
	proviso string
	Version string
	Style   template.CSS
	// Rolled is the summary line.
	Rolled string
	// Cards are the Clusters, at most drawnCards; More counts the others.
	Cards []checkCard
	More  int
	Open  bool
	// Causes and Affected cover every Cluster; Remarks say what was left out.
	Causes   []checkCause
	Affected []affectedRow
	Remarks  []string
	Examples []entry
	Missing  []note
	// Script sorts the table. The page lets no other script than the one with Hash run.
	Script template.JS
	Hash   string
}

// checkCause is a section of the report.
type checkCause struct {
	Title string
	Facts []fact
}

var (
	//go:embed html/check.js
	checkScript string
	//go:embed html/check.css
	checkStyle template.CSS
)

// checkCard is one Cluster.
type checkCard struct {
	Anchor, Title, About, Answer, Tone string
	Rows                               []checkRow
	Steps, Notes, Edits                []string
}

// checkRow is one verdict.
type checkRow struct {
	Name, Kind, Machines, Answer, Tone string
	Causes                             []string
}

func newCheckPage(d *Check, c Context) *checkPage {
	m := d.impact()
	sections, rest := m.limited(c.Style.Limit)
	p := &checkPage{
		proviso: d.proviso(),
		Check:   d, Version: c.Version, Style: htmlStyle + checkStyle, Rolled: cmp.Or(d.Verdict(), "the input has no pools"),
		Causes:   lists.Map(sections, func(s section) checkCause { return checkCause{s.title(), s.facts(c)} }),
		Affected: m.rows(), Remarks: append(rest, d.coverage(c.Style)...), Missing: d.briefNotes(c.Style),
	}
	if len(p.Affected) > 1 {
		script := strings.TrimSpace(checkScript)
		hash := sha256.Sum256([]byte(script))
		p.Script, p.Hash = template.JS(script), base64.StdEncoding.EncodeToString(hash[:])
	}
	for _, g := range d.ruleGroups() {
		if same := entries(g, c.Style); len(same) == 1 && len(g) > 1 {
			p.Examples = append(p.Examples, same...)
			continue
		}
		shown := g.examples(c.Style.Limit)
		for _, f := range shown {
			e := entry{Finding: *f}
			e.Subject = About(f.Object, f.Subject)
			p.Examples = append(p.Examples, e)
		}
		if more := len(g) - len(shown); more > 0 {
			p.Examples[len(p.Examples)-1].Subject += ", and " + thousands(more) + " more"
		}
	}
	all := d.outlooks()
	slices.SortStableFunc(all, func(a, b outlook) int { return rank(a.rollouts...) - rank(b.rollouts...) })
	p.Open = len(all) <= openCards
	p.More = max(0, len(all)-drawnCards)
	for i, s := range all[:len(all)-p.More] {
		p.Cards = append(p.Cards, newCheckCard(i+1, s))
	}
	return p
}

// Fate says what happens to a NodePool.
func (p *checkPage) Fate(n nodepools.Change) string { return fate(n, p.proviso) }

// placed is the place of something in brackets.
func placed(at checks.Position) string {
	if text := Place(at); text != "" {
		return " (" + text + ")"
	}
	return ""
}

// tones are the colours of the answers, worst first.
var tones = []struct {
	answer     rollout.Answer
	tone, text string
}{
	{deleted, "alert", "deleted"}, {rollout.Refused, "alert", "refused"}, {rollout.Yes, "move", "rolls"}, {later, "move", "rolls later"}, {rollout.Unknown, "alert", "not known"}, {rollout.No, "rest", "stays"},
}

func newCheckCard(i int, s outlook) checkCard {
	c := checkCard{Anchor: fmt.Sprintf("cluster-%d", i), Title: s.title(), About: s.about(), Answer: "nothing rolls" + s.proviso, Tone: "rest"}
	for _, t := range tones {
		list := s.which(t.answer)
		for _, r := range list {
			c.Rows = append(c.Rows, newCheckRow(r, t.tone, t.text))
		}
		if len(list) > 0 && c.Tone == "rest" {
			c.Tone = t.tone
			if t.answer != rollout.No {
				c.Answer = t.text + ": " + machines(list)
			}
		}
	}
	if s.change == nil {
		return c
	}
	if fate := s.fate(); fate != "" {
		c.Answer = fate
	}
	at := s.change.Present()
	for _, step := range s.change.Steps() {
		c.Steps = append(c.Steps, stepText(step, &at))
	}
	c.Notes = s.change.stays()
	if stalled := s.change.stalled(); stalled != "" {
		c.Notes = append(c.Notes, "then it stops: "+stalled)
	}
	c.Edits = s.change.nextEdits()
	return c
}

func newCheckRow(r rollout.Rollout, tone, answer string) checkRow {
	row := checkRow{Name: r.Label(), Kind: r.Kind, Machines: "?", Answer: answer, Tone: tone}
	if r.Machines != nil {
		row.Machines = thousands(*r.Machines)
	}
	if !r.Due.IsZero() {
		row.Answer += ", at " + r.Due.Format(time.RFC3339)
	}
	if r.Stuck {
		row.Answer += ", and gets stuck"
	}
	if r.How == rollout.OnDelete {
		row.Answer += " when they are deleted"
	}
	row.Answer += extended([]rollout.Rollout{r})
	for _, c := range r.Because {
		text, via := describeCause(r, c)
		text = joined(", through ", text, via)
		row.Causes = append(row.Causes, text+placed(c.Position))
	}
	row.Causes = append(row.Causes, effectTexts(templateEffects(r))...)
	row.Causes = append(row.Causes, allowed([]rollout.Rollout{r})...)
	return row
}
