package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// View is a pool of any kind for the HTML and Markdown formats. Their templates cannot reach unexported
// fields, so it exports the cells of the pool's table row and the sections of its page.
type View struct{ *Line }

// Views returns the pools in the order of the table.
func Views(d *Explain) []View {
	return lists.Map(d.sortedLines(), func(l *Line) View { return View{l} })
}

// NodePool returns nil for other kinds, and if the pool's details were dropped.
func (v View) NodePool() *nodepool.Pool { return v.nodePool }

// ClusterPool returns nil for a NodePool, and if the pool's details were dropped.
func (v View) ClusterPool() *pools.Pool { return v.clusterPool }

// Findings returns the findings about the pool.
func (v View) Findings() []model.Finding { return v.findings }

// Issues counts the findings of the worst severity.
func (v View) Issues() string { return issuesText(model.CountBySeverity(v.findings)) }

// Worst returns the rule of the worst finding, or "" if that only repeats the state.
func (v View) Worst() string {
	i := slices.IndexFunc(v.findings, func(f model.Finding) bool { return f.Suppressed == nil })
	if v.blocked() && i >= 0 && v.findings[i].Rule == "rollout/blocked" {
		return ""
	}
	return worstRule(v.Line)
}

// BriefState returns the state, or the possible states if they all treat the pool's Secrets alike.
func (v View) BriefState() string {
	if v.showsOneOfSeveralStates() {
		return strings.Join(stateNames(v.candidates), " or ")
	}
	return StateText(v.State)
}

// Progress returns the progress of the rollout, without repeating the state "blocked".
func (v View) Progress() string {
	switch {
	case !v.blocked():
		return v.Rollout
	case v.UpToDate == nil:
		return ""
	}
	return display.CountOrUnknown(v.UpToDate) + "/" + display.CountOrUnknown(v.Desired) + " up to date"
}

func (v View) blocked() bool { return v.State == string(pools.Blocked) }

// cellLength bounds a cause in a cell that wraps.
const cellLength = 320

// BriefCause returns the cause for a table. A long one keeps its end, where a wrapped error has its
// root cause.
func (v View) BriefCause() string {
	// A cause that we recognize has our own wording, as a sentence and in brief. For any other cause, the
	// controller's message says more.
	if v.Cause != nil && v.Cause.Brief != "" { // The cause is a recognized one.
		return cmp.Or(v.Cause.Summary, v.Cause.Brief)
	}
	return display.WithoutMiddle(v.controllerCauseText(), cellLength)
}

// CauseFindings returns the findings that say no more than the pool's cause.
func (v View) CauseFindings() []*model.Finding { return v.findingsToldBy(causeTitle) }

func (v View) findingsToldBy(title string) []*model.Finding {
	return lists.Filter(lists.Pointers(v.findings), func(f *model.Finding) bool { return v.tells(title, f) })
}

// PageText returns the pool's page with its findings, without line wrapping.
func (v View) PageText() string {
	return v.pageText(display.Style{}) + findingsBelow(lists.Pointers(v.findings), v.notEvaluated, display.Style{})
}

// Summary returns the sentence at the top of the pool's page.
func (v View) Summary() string {
	p, _ := v.page()
	return p.summary()
}

// List is a titled part of a pool's page. It has either Items or Machines.
type List struct {
	Title    string
	Items    []string
	Machines MachineTable
	// Tags are the findings that say no more than this part.
	Tags []*model.Finding
}

// Page returns the pool's page up to its findings. The first list is its head: the pool with its health as the
// title, and the summary. It returns nil if the pool's details were dropped.
func (v View) Page() []List {
	p, known := v.page()
	if !known {
		return nil
	}

	page := lists.Map(slices.DeleteFunc(p.sections(display.Style{}), pageSection.isEmpty), v.listOf)
	page[0] = List{Title: display.JoinNonEmpty(" for ", p.ID.String()+": "+string(p.Health), age(p.Since, p.now)), Items: []string{p.summary()}}
	return page
}

func (v View) listOf(section pageSection) List {
	if len(section.machines.Rows) > 0 {
		return List{Title: section.title, Machines: section.machines}
	}
	items := lists.Map(section.entries, func(e paragraph) string { return e.label + e.text })
	if section.leadSentence != "" {
		items = slices.Insert(items, 0, section.leadSentence)
	}
	items = append(items, section.lastLines...)
	return List{Title: section.title, Items: items, Tags: v.findingsToldBy(section.title)}
}

// Answer returns the sections with which the pool's card in HTML begins, or else its spec. Some may be empty.
func (v View) Answer() []List {
	p, known := v.page()
	if !known || p.manifest != nil {
		return v.Manifest()
	}

	var answer []List
	for _, section := range p.sections(display.Style{}) {
		switch section.title {
		case "", nextTitle, secretsTitle, "Payload": // The card has its own, more detailed forms of these.
		case causeTitle:
			answer = append(answer, List{Title: causeTitle, Items: p.causeLines()})
		default:
			answer = append(answer, v.listOf(section))
		}
	}
	return answer
}

// Manifest returns the sections for a pool that is known only from a manifest, or nil if it has a
// status.
func (v View) Manifest() []List {
	p, _ := v.page()
	m := p.manifest
	if m == nil {
		return nil
	}
	return []List{
		{Title: "Spec", Items: m.spec()},
		{Title: "Changing any of these rolls the pool", Items: m.triggers},
		{Title: "Not in the input", Items: m.missingObjects},
	}
}
