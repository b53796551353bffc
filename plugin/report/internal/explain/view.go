package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// View is a pool for the formats of other packages.
type View struct{ *Line }

// Views are the pools in the order of the table.
func Views(d *Explain) []View {
	return lists.Map(d.lines(), func(l *Line) View { return View{l} })
}

// NodePool is nil for other kinds, and where only the row is known.
func (v View) NodePool() *nodepool.Pool { return v.pool }

// ClusterPool is nil for a NodePool, and where only the row is known.
func (v View) ClusterPool() *pools.Pool { return v.own }

// Findings are those about the pool.
func (v View) Findings() []model.Finding { return v.findings }

// Issues counts the findings of the worst severity.
func (v View) Issues() string { return issuesText(model.Count(v.findings)) }

// Worst is the rule of the worst finding, empty if that only repeats the state.
func (v View) Worst() string {
	i := slices.IndexFunc(v.findings, func(f model.Finding) bool { return f.Suppressed == nil })
	if v.blocked() && i >= 0 && v.findings[i].Rule == "rollout/blocked" {
		return ""
	}
	return worstRule(v.findings)
}

// BriefState is the state, or the possible ones if they treat the Secrets alike.
func (v View) BriefState() string {
	if v.marked() {
		return strings.Join(stateNames(v.candidates), " or ")
	}
	return StateText(v.State)
}

// Progress is what the rollout adds to the state.
func (v View) Progress() string {
	switch {
	case !v.blocked():
		return v.Rollout
	case v.UpToDate == nil:
		return ""
	}
	return countText(v.UpToDate) + "/" + countText(v.Desired) + " up to date"
}

func (v View) blocked() bool { return v.State == string(pools.Blocked) }

// cellLength bounds a cause in a cell that wraps.
const cellLength = 320

// BriefCause is the cause for a table. A long one keeps its end, where a wrapped error has its root.
func (v View) BriefCause() string {
	// A summary without a brief form names only the step, which says less than the controller does.
	if v.Cause != nil && v.Cause.Brief != "" {
		return cmp.Or(v.Cause.Summary, v.Cause.Brief)
	}
	return display.WithoutMiddle(v.briefCause(), cellLength)
}

// Tale is why the pool has its health, and what comes next.
func (v View) Tale() (why, next []string) { return v.tale() }

// Story is the page of the pool with its findings, unwrapped.
func (v View) Story() string {
	return v.story(display.Style{}) + underneath(document.Pointers(v.findings), v.missing, display.Style{})
}

// Values are the names and hashes that Story repeats.
func (v View) Values() []string { return v.values() }

// Summary gives the counts in a sentence.
func (v View) Summary() string {
	p, _ := v.page()
	return p.summary()
}

// List is a titled part of a pool's page.
type List struct {
	Title string
	Items []string
}

// Answer is the top of the pool's page.
func (v View) Answer() []List {
	if manifest := v.Manifest(); manifest != nil {
		return manifest
	}
	p, _ := v.page()
	return []List{{"Cause", p.causeLines()}, {"What to do", p.whatToDo()}, {"Notes", p.Notes}}
}

// Manifest is what a manifest says about the pool, nil for a pool with a status.
func (v View) Manifest() []List {
	p, _ := v.page()
	m := p.manifest
	if m == nil {
		return nil
	}
	return []List{{"Spec", m.spec()}, {"A change of these rolls the pool", m.triggers}, {"Not in the input", m.lacking}}
}
