package html

import (
	_ "embed"
	"html/template"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// checkPage is the data for the template check.html, which shows the report of `check`.
type checkPage struct {
	*check.Check
	Version string
	Style   template.CSS

	VerdictLine string
	Next        []check.Step
	// Guide is the address of the help page, if the change is blocked.
	Guide string

	// PlanTable has a line for each changed pool, or for pools that differ only in their names.
	PlanTable planTable
	// Causes has a paragraph for each edit that affects pools, and Affected a table row for each Cluster or
	// NodePool that has such pools.
	Causes   []checkCause
	Affected []affectedRow
	// IfAccepted says what else follows if the user accepts the errors.
	IfAccepted []string
	// Script sorts that table. The page's security policy allows only the script with this Hash.
	Script template.JS
	Hash   string

	// Cards has the details of up to maxCards Clusters, and More counts the others. Open expands the cards.
	Cards     []checkCard
	More      int
	Open      bool
	NodePools []nodePoolEntry

	// Examples are a few findings of each rule.
	Examples []document.Entry
	// Missing lists the checks that lacked input, and Remarks say what else was left out.
	Missing check.Notes
	Remarks []string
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

// nodePoolEntry is one NodePool. Reasons are those that the page does not show among its Causes.
type nodePoolEntry struct {
	Name, Change, Verdict string
	Reasons               []string
}

func newCheckPage(d *check.Check, c document.Context) *checkPage {
	v := check.VerdictOf(d)
	sections := v.Sections(c.Style.Limit)
	ifAccepted, remarksIfAccepted := v.SectionsIfAccepted(c.Style.Limit)
	sections = append(sections, ifAccepted...)
	p := &checkPage{
		Check:       d,
		Version:     c.Version,
		Style:       htmlStyle + checkStyle,
		VerdictLine: v.String(),
		Next:        check.NextSteps(d, c.Style),
		Guide:       v.Guide(),
		PlanTable:   newPlanTable(d.Plan, c.Style.Limit),
		Causes:      lists.Map(sections, func(s check.Section) checkCause { return checkCause{Title: s.Title(), Facts: s.Facts(c)} }),
		Affected:    affectedRows(v.Impact),
		Remarks:     check.OmissionTexts(d, c.Style),
		IfAccepted:  remarksIfAccepted,
		Missing:     check.BriefNotes(d, c.Style),
	}
	if len(p.Affected) > 1 {
		p.Script, p.Hash = scriptWithHash(checkScript)
	}
	for _, findings := range check.RuleGroups(d) {
		p.Examples = append(p.Examples, examplesOf(findings, c.Style)...)
	}

	for _, nodePool := range check.NodePools(d) {
		p.NodePools = append(p.NodePools, nodePoolEntry{
			Name:    check.NodePoolName(nodePool),
			Change:  check.NodePoolChangeText(nodePool),
			Verdict: check.NodePoolVerdictText(nodePool, v.Proviso()),
			Reasons: check.OtherReasons(c, nodePool),
		})
	}

	// The worst affected Clusters come first, so that they are among those that get a card.
	clusters := check.ClusterSummaries(d)
	slices.SortStableFunc(clusters, func(a, b check.ClusterSummary) int {
		return check.HarmRank(a.Rollouts...) - check.HarmRank(b.Rollouts...)
	})
	for i, s := range clusters[:min(len(clusters), maxCards)] {
		p.Cards = append(p.Cards, newCheckCard(i+1, s))
	}
	p.More = len(clusters) - len(p.Cards)
	p.Open = len(clusters) <= maxOpenCards
	return p
}

// examplesOf shortens the findings of one rule. If they differ only in their object, they become one entry.
// Otherwise a few are shown, and the last counts the others.
func examplesOf(findings check.RuleGroup, style display.Style) []document.Entry {
	if merged := document.Entries(findings, style); len(merged) == 1 && len(findings) > 1 {
		return merged
	}

	examples := lists.Map(findings.Examples(style.Limit), func(f *model.Finding) document.Entry {
		e := document.Entry{Finding: *f}
		e.Subject = document.SubjectUnlessInMessage(f)
		e.Message = document.Message(f)
		return e
	})
	if more := len(findings) - len(examples); more > 0 {
		examples[len(examples)-1].Message += " (and " + display.Count(more, "more finding") + " of this rule)"
	}
	return examples
}
