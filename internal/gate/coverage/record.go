// Package coverage records what each requested check examined, and decides what becomes of a run.
//
// A command opens an entry for each check before it runs any. A check that reports nothing to its
// entry is not evaluated, so silence cannot pass for a clean result.
package coverage

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// Check names a check in a verdict, by what it examines.
type Check string

// The checks.
const (
	Rollouts       Check = "rollouts"
	Drains         Check = "drains"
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
	// noSubject is the note of a check that reports nothing.
	noSubject checks.NotEvaluated

	examined  int
	notNeeded bool
	missed    []checks.NotEvaluated
}

// Examined counts subjects, such as pins or modules.
func (e *Entry) Examined(subjects int) { e.examined += subjects }

// NotNeeded says that the change concerns none of the check's subjects.
func (e *Entry) NotNeeded() { e.notNeeded = true }

// Missed adds what the check could not see.
func (e *Entry) Missed(notes ...checks.NotEvaluated) { e.missed = append(e.missed, notes...) }

// Silent reports whether the check has reported nothing so far.
func (e *Entry) Silent() bool { return e.State() == NotExamined && len(e.missed) == 0 }

// State is that of the reports so far.
func (e *Entry) State() State {
	switch {
	case len(e.missed) > 0 && e.examined > 0:
		return Partial
	case len(e.missed) > 0:
		return NotExamined
	case e.examined > 0, e.notNeeded:
		return Complete
	}
	return NotExamined
}

// Record has an entry for each requested check.
type Record struct{ entries []*Entry }

// Open adds the entry of a check, with the note for the case that it finds no subject.
func (r *Record) Open(check Check, noSubject checks.NotEvaluated) *Entry {
	e := &Entry{check: check, noSubject: noSubject}
	r.entries = append(r.entries, e)
	return e
}

// Entry is nil for a check that was not requested.
func (r *Record) Entry(check Check) *Entry {
	for _, e := range r.entries {
		if e.check == check {
			return e
		}
	}
	return nil
}

// Lacks reports whether a requested check examined nothing.
func (r *Record) Lacks(check Check) bool {
	e := r.Entry(check)
	return e != nil && e.State() == NotExamined
}

// Close gives the record to a report, and adds its notes to that report's result.
func (r *Record) Close(report Report, result *checks.Result) {
	var notes []checks.NotEvaluated
	for _, e := range r.entries {
		if e.Silent() {
			notes = append(notes, e.noSubject)
		}
		notes = append(notes, e.missed...)
	}
	result.Merge(checks.Result{NotEvaluated: notes})

	kept := Of(report)
	kept.entries = append(kept.entries, r.entries...)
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

// Holder is embedded in a report. It exports nothing, since reports are public API.
type Holder struct{ held Record }

func (h *Holder) record() *Record { return &h.held }

// Report is a document that embeds a Holder.
type Report interface{ record() *Record }

// Of returns the closed entries of a report.
func Of(report Report) *Record { return report.record() }
