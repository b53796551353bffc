package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// Notes are what a report for people says under "not evaluated".
type Notes struct {
	Shown   []document.Note
	routine evidence.Routine
	// others is true if the report tells of more than the routine notes.
	others bool
	// baseIsManifest is true if the cluster was not asked.
	baseIsManifest bool
}

// notesOf leaves out what the verdict or a finding states already. Under --require-complete
// a routine note may fail the run, so all are shown.
func notesOf(d *Check, style display.Style) Notes {
	all := d.Result.NotEvaluated
	style.Complete = style.Complete || d.RequireComplete
	if style.Wide || style.Complete {
		return Notes{Shown: document.Notes(all, style)}
	}

	important, routine := evidence.Fold(all, d.NodePools)
	notes := Notes{
		routine:        routine,
		others:         len(important) > 0,
		baseIsManifest: slices.ContainsFunc(routine, assumesBase),
	}

	v := VerdictOf(d)
	for _, n := range document.Notes(evidence.Unstated(important, d.Findings(), document.Place), style) {
		if len(n.Places) == 0 && v.quotes(n.NotEvaluated) {
			continue
		}
		if v.isNextStep(n.How) {
			n.How = ""
		}
		notes.Shown = append(notes.Shown, n)
	}
	return notes
}

func assumesBase(n model.NotEvaluated) bool { return n.ID == "persisted-is-live" }

// BriefNotes keeps one example where the same evidence is missing in many ways.
func BriefNotes(d *Check, style display.Style) Notes {
	notes := notesOf(d, style)
	if !style.Complete && style.Limit > 0 {
		notes.Shown = oneExampleEach(notes.Shown)
	}
	return notes
}

func oneExampleEach(all []document.Note) []document.Note {
	var out []document.Note
	for _, same := range lists.Groups(all, func(n document.Note) string { return n.ID }) {
		if len(same) <= 2 {
			out = append(out, same...)
			continue
		}

		more := 0
		for _, n := range same[1:] {
			more += max(1, len(n.Places))
		}
		same[0].Because += " (and " + display.Thousands(more) + " more; --limit 0 names all)"
		out = append(out, same[0])
	}
	return out
}

// Folded are the routine notes, for a format in which the reader can unfold them.
func (n Notes) Folded() []document.Note {
	return oneExampleEach(document.Notes(n.routine, display.Style{Complete: true}))
}

// FoldedTitle is "6 more checks need the cluster".
func (n Notes) FoldedTitle() string {
	noun := "check"
	if n.others {
		noun = "more check"
	}
	verb := " need "
	if len(n.routine) == 1 {
		verb = " needs "
	}

	subject := display.Count(len(n.routine), noun) + verb
	switch {
	case !n.baseIsManifest:
		return subject + "further input"
	case n.routine.NeedCluster() < len(n.routine):
		return subject + "the cluster or other input"
	}
	return subject + "the cluster"
}

func (n Notes) foldedLine() string {
	advice := "list them with -o wide"
	if len(n.routine) == 1 {
		advice = "see it with -o wide"
	}
	if n.baseIsManifest {
		advice = "use --base live, or " + advice
	}
	return n.FoldedTitle() + ": " + advice
}

func writeNotes(p *display.Page, notes Notes) {
	document.WriteNotes(p, notes.Shown)
	switch {
	case len(notes.routine) == 0:
	case len(notes.Shown) > 0:
		p.Line(p.Wrap(notes.foldedLine(), "  ", "    "))
	default:
		p.Gap()
		p.Line(p.Wrap(p.Yellow("not evaluated")+": "+notes.foldedLine(), "", "  "))
	}
}
