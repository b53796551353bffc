// Package coverage records what each requested check examined, and decides whether a run passes.
//
// A check without findings has not necessarily passed: `check --checks lint` also finds nothing in a
// repository that has no Terraform module. So each check returns a Result, which says what it examined.
// The command lists the results in a Record, with one Entry for each requested check. An empty Result
// counts as not evaluated, so silence cannot pass for a clean result.
package coverage

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Check names a check in a verdict, by what it examines.
type Check string

// The checks.
const (
	Rollouts       Check = "rollouts"
	Drains         Check = "drains"
	DryRuns        Check = "server dry runs"
	RenderVersions Check = "render versions"
	Modules        Check = "pool modules"
	Manifests      Check = "manifests"
	Plans          Check = "planned changes"
	PoolStates     Check = "pool states"
)

// Result is what one check examined, and what it could not.
type Result struct {
	// Examined is the number of examined subjects, such as RenderPins or modules.
	Examined int
	// NotNeeded is true if the change concerns none of the check's subjects.
	NotNeeded bool
	Gaps      []Gap
}

// Gap is missing input that keeps a check from being complete.
type Gap struct {
	extent GapExtent
	note   model.NotEvaluated
}

// GapExtent says how much of a check's answer a gap leaves open.
type GapExtent int

// The extents.
const (
	// Subject means that one of the things to examine, such as a module, could not be seen.
	Subject GapExtent = iota
	// Part means that some input, such as one file, could not be read. The answer holds for the rest.
	Part
	// Whole means that evidence is missing on which any part of the answer may depend.
	Whole
)

// NewGaps returns a gap for each note.
func NewGaps(extent GapExtent, notes ...model.NotEvaluated) []Gap {
	return lists.Map(notes, func(note model.NotEvaluated) Gap { return Gap{extent: extent, note: note} })
}

// Missed returns the result of a check that could see none of its subjects. The notes say why.
func Missed(notes ...model.NotEvaluated) Result { return Result{Gaps: NewGaps(Subject, notes...)} }

// FoundNoSubject reports whether the check has neither examined a subject nor said why it could not.
func (r Result) FoundNoSubject() bool {
	// One unreadable file does not explain why the rest of the input had nothing to examine.
	explainsAbsence := func(g Gap) bool { return g.extent == Subject || g.extent == Whole }
	return r.state() == notExamined && !slices.ContainsFunc(r.Gaps, explainsAbsence)
}

// state says how much a check examined.
type state int

const (
	// notExamined is for a check that had no subject, could see none, or never ran.
	notExamined state = iota
	// partial is for a check that could not see some of its subjects.
	partial
	// complete is for a check that examined all that it should, or was not needed.
	complete
)

func (r Result) state() state {
	switch {
	case r.Examined == 0 && !r.NotNeeded:
		return notExamined
	case len(r.Gaps) > 0:
		return partial
	}
	return complete
}

// Entry is a requested check with its result.
type Entry struct {
	Check  Check
	Result Result
	// IfNoSubject is the note to report if the check found nothing to examine.
	IfNoSubject model.NotEvaluated
}

func (e Entry) gaps() []Gap {
	if e.Result.FoundNoSubject() {
		return slices.Concat(e.Result.Gaps, NewGaps(Subject, e.IfNoSubject))
	}
	return e.Result.Gaps
}

// Record has an entry for each requested check, in the order in which a verdict names them.
type Record []Entry

// Notes returns a "not evaluated" note for everything that the checks did not examine.
func (r Record) Notes() []model.NotEvaluated {
	return lists.Map(lists.FlatMap(r, Entry.gaps), func(g Gap) model.NotEvaluated { return g.note })
}

func (r Record) find(check Check) (entry Entry, requested bool) {
	return lists.Find(r, func(e Entry) bool { return e.Check == check })
}

// ExaminedNothing reports whether a requested check examined nothing.
func (r Record) ExaminedNothing(check Check) bool {
	e, requested := r.find(check)
	return requested && e.Result.state() == notExamined
}

// Gaps lists the notes of a check's gaps of one extent. Secrets in them are not masked, so take any
// text that quotes input from the report's notes.
func (r Record) Gaps(check Check, extent GapExtent) []model.NotEvaluated {
	e, requested := r.find(check)
	if !requested {
		return nil
	}
	return model.JoinNotEvaluated(lists.FilterMap(e.gaps(), func(g Gap) (model.NotEvaluated, bool) { return g.note, g.extent == extent }))
}

// Without returns the record of the other checks, for a verdict that describes this one itself.
func (r Record) Without(check Check) Record {
	return lists.Filter(r, func(e Entry) bool { return e.Check != check })
}

// Caveat returns a clause for the report's summary line, such as "drains were not evaluated; some manifests
// were not evaluated". It is empty if all checks are complete, and quotes no input.
func (r Record) Caveat() string {
	var parts []string
	if names := r.names(notExamined); names != "" {
		parts = append(parts, names+" were not evaluated")
	}
	if names := r.Without(RenderVersions).names(partial); names != "" {
		parts = append(parts, "some "+names+" were not evaluated")
	}
	if e, requested := r.find(RenderVersions); requested && e.Result.state() == partial {
		parts = append(parts, renderCaveat(e.Result.Gaps))
	}
	return strings.Join(parts, "; ")
}

// renderCaveat says what an incomplete check of render versions has missed, which is output, not a version.
func renderCaveat(gaps []Gap) string {
	if slices.ContainsFunc(gaps, func(g Gap) bool { return g.note.ID != "chart-edit" }) {
		return "some rendered output was not compared"
	}
	return "some chart edits have no effect with the checked values, but may with others"
}

func (r Record) names(wanted state) string {
	var names []string
	for _, e := range r {
		if e.Result.state() == wanted {
			names = append(names, string(e.Check))
		}
	}

	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}
