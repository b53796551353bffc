// Package coverage records what each requested check examined, and decides whether a run passes.
//
// A command opens an entry for each check before it runs any. A check that reports nothing to its
// entry is not evaluated, so silence cannot pass for a clean result.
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

// State says how much a check examined.
type State int

// The states.
const (
	// NotExamined is for a check that had no subject, could see none, or never ran.
	NotExamined State = iota
	// Partial is for a check that could not see some of its subjects.
	Partial
	// Complete is for a check that examined all that it should, or was not needed.
	Complete
)

// Entry is what one check examined, and what it could not.
type Entry struct {
	check Check
	// noSubject is the note to add if the check finds nothing to examine.
	noSubject model.NotEvaluated

	examined  int
	notNeeded bool
	gaps      []gap
}

// GapExtent says how much of a check's answer a gap (missing input) leaves open.
type GapExtent int

// The extents.
const (
	// Subject is for a subject that the check could not see.
	Subject GapExtent = iota
	// Part is for a part of the input that could not be read. The answer holds for the rest.
	Part
	// Whole is for missing evidence that any part of the answer may depend on.
	Whole
)

type gap struct {
	extent GapExtent
	note   model.NotEvaluated
}

// Examined adds to the number of examined subjects, such as pins or modules.
func (e *Entry) Examined(subjects int) { e.examined += subjects }

// NotNeeded says that the change concerns none of the check's subjects.
func (e *Entry) NotNeeded() { e.notNeeded = true }

// Missed adds the subjects that the check could not see.
func (e *Entry) Missed(notes ...model.NotEvaluated) { e.AddGaps(Subject, notes...) }

// AddGaps adds what keeps the check from being complete.
func (e *Entry) AddGaps(extent GapExtent, notes ...model.NotEvaluated) {
	for _, n := range notes {
		e.gaps = append(e.gaps, gap{extent, n})
	}
}

// HasNoReport reports whether the check has neither examined a subject nor said why it could not.
func (e *Entry) HasNoReport() bool {
	explains := func(g gap) bool { return g.extent != Part }
	return e.State() == NotExamined && !slices.ContainsFunc(e.gaps, explains)
}

// State returns how much the check has examined so far.
func (e *Entry) State() State {
	switch {
	case e.examined == 0 && !e.notNeeded:
		return NotExamined
	case len(e.gaps) > 0:
		return Partial
	}
	return Complete
}

// Record has an entry for each requested check.
type Record struct{ entries []*Entry }

// Open adds the entry of a check, with the note for the case that it finds no subject.
func (r *Record) Open(check Check, noSubject model.NotEvaluated) *Entry {
	e := &Entry{check: check, noSubject: noSubject}
	r.entries = append(r.entries, e)
	return e
}

// Entry returns the entry of a check, or nil if it was not requested.
func (r *Record) Entry(check Check) *Entry {
	for _, e := range r.entries {
		if e.check == check {
			return e
		}
	}
	return nil
}

// ExaminedNothing reports whether a requested check examined nothing.
func (r *Record) ExaminedNothing(check Check) bool {
	e := r.Entry(check)
	return e != nil && e.State() == NotExamined
}

// Gaps lists the notes of a check's gaps of one extent. Secrets in them are not masked, so take any
// text that quotes input from the report's notes.
func (r *Record) Gaps(check Check, extent GapExtent) []model.NotEvaluated {
	e := r.Entry(check)
	if e == nil {
		return nil
	}
	return model.JoinNotEvaluated(lists.FilterMap(e.gaps, func(g gap) (model.NotEvaluated, bool) { return g.note, g.extent == extent }))
}

// Close attaches the record to a report. Every gap becomes a note of the result, so the exit code and a
// stored report reflect everything that the verdict does.
func (r *Record) Close(report Report, result *model.Result) {
	for _, e := range r.entries {
		if e.HasNoReport() {
			e.Missed(e.noSubject)
		}
		for _, g := range e.gaps {
			result.NotEvaluated = append(result.NotEvaluated, g.note)
		}
	}

	attached := Of(report)
	attached.entries = append(attached.entries, r.entries...)
}

// Without returns the record of the other checks, for a verdict that describes this one itself.
func (r *Record) Without(check Check) *Record {
	return &Record{entries: lists.Filter(r.entries, func(e *Entry) bool { return e.check != check })}
}

// Caveat is the part of a verdict that names the checks which are not complete. It quotes no input.
func (r *Record) Caveat() string {
	var parts []string
	if names := r.names(NotExamined); names != "" {
		parts = append(parts, names+" were not evaluated")
	}
	if names := r.names(Partial); names != "" {
		parts = append(parts, "some "+names+" were not evaluated")
	}
	return strings.Join(parts, "; ")
}

func (r *Record) names(state State) string {
	var names []string
	for _, e := range r.entries {
		if e.State() == state {
			names = append(names, string(e.check))
		}
	}

	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// Holder is embedded in a report to store its Record. It exports nothing, since reports are public API.
type Holder struct{ held Record }

func (h *Holder) record() *Record { return &h.held }

// Report is a document that embeds a Holder.
type Report interface{ record() *Record }

// Of returns the closed entries of a report.
func Of(report Report) *Record { return report.record() }
