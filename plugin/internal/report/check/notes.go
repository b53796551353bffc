package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Notes is the "not evaluated" section of a report: the checks that lacked input.
//
// Nearly every run that compares files has some, since only a live cluster shows, for example, which version
// the control plane runs. Such routine notes would bury the important ones, so they are folded into one line:
//
//	6 more checks need the cluster: use --base live to read the cluster, or use -o wide to list the checks
type Notes struct {
	Shown   []document.Note
	routine evidence.Routine
	// hasImportant is true if there are notes besides the routine ones.
	hasImportant bool
	// comparedWithFiles is false if the change was compared with a live cluster.
	comparedWithFiles bool
}

// notesToShow returns the notes, without those that the verdict or a finding already states. With
// --require-complete a routine note may fail the run, so all are shown.
func notesToShow(d *Check, style display.Style) Notes {
	all := d.Result.NotEvaluated
	style.Complete = style.Complete || d.RequireComplete
	if style.Wide || style.Complete {
		return Notes{Shown: document.Notes(all, style)}
	}

	important, routine := evidence.Fold(slices.DeleteFunc(slices.Clone(all), VerdictOf(d).isAboutUnpruned), d.NodePools)
	explainsVerdict := func(n model.NotEvaluated) bool { return n.ID == VerdictOf(d).unknown.firstMissing.note.ID }
	important = append(important, lists.Filter(routine, explainsVerdict)...)
	routine = slices.DeleteFunc(routine, explainsVerdict)

	important = slices.DeleteFunc(important, VerdictOf(d).repeatsNodePoolCause())
	important = slices.DeleteFunc(important, VerdictOf(d).repeatsBlockedDeletion())
	notInFindings := evidence.NotInFindings(important, d.Findings(), document.Place)
	grouped := document.Notes(d.withoutAdviceOfNext(d.refusedReads.joinNotes(notInFindings)), style)
	isNews := func(n document.Note) bool { return len(n.Places) > 0 || !isAboutAbsentAPI(n.NotEvaluated) }
	return Notes{
		Shown:             lists.Filter(grouped, isNews),
		routine:           routine,
		hasImportant:      len(important) > 0,
		comparedWithFiles: slices.ContainsFunc(routine, assumesBaseIsApplied),
	}
}

// repeatsNodePoolCause selects the notes whose reason the report gives as the cause of an unknown NodePool. They
// get no entry, and NextSteps has their advice.
func (v *Verdict) repeatsNodePoolCause() func(model.NotEvaluated) bool {
	causes := map[model.ObjectRef]string{}
	for _, r := range lists.Filter(v.unknown.pools, isNodePool) {
		causes[model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}] = r.Summary()
	}
	return func(n model.NotEvaluated) bool {
		return n.ID == unevaluatedChangeNoteID && n.Object != nil && causes[n.Object.Key()] == n.Because
	}
}

// repeatsBlockedDeletion selects the notes about pools that may be pruned, and whose findings say how to keep them.
// It also selects those about their Clusters. The cause of each pool has the note's reason.
func (v *Verdict) repeatsBlockedDeletion() func(model.NotEvaluated) bool {
	pools := lists.Filter(v.unknown.pools, func(r rollout.Rollout) bool {
		f := v.pending[keyOfPool(&r)]
		return f != nil && hasRemedy(f, model.RemedyKeepPool)
	})
	blocked := objectsOf(pools)
	for _, r := range pools {
		cluster := model.ObjectRef{Kind: "Cluster", Namespace: r.Namespace, Name: r.Cluster}
		if isNodePool(r) {
			cluster.Kind = "HostedCluster"
		}
		blocked[cluster] = true
	}
	return func(n model.NotEvaluated) bool { return n.ID == model.RemovalNoteID && blocked.has(n.Object) }
}

// assumesBaseIsApplied recognizes the note that the old manifests were taken for the state of the cluster.
func assumesBaseIsApplied(n model.NotEvaluated) bool { return n.ID == "persisted-is-live" }

// BriefNotes returns the notes, with only one example where many have the same id.
func BriefNotes(d *Check, style display.Style) Notes {
	notes := notesToShow(d, style)
	if !style.Complete && style.Limit > 0 {
		notes.Shown = oneExampleEach(notes.Shown)
	}
	return notes
}

func oneExampleEach(all []document.Note) []document.Note {
	var out []document.Note
	for _, same := range lists.GroupBy(all, func(n document.Note) string { return n.ID }) {
		if len(same) <= 2 {
			out = append(out, same...)
			continue
		}

		more := 0
		for _, n := range same[1:] {
			more += max(1, len(n.Places))
		}
		same[0].Because += " (and " + display.Thousands(more) + " more; --limit 0 lists all)"
		out = append(out, same[0])
	}
	return out
}

// Folded returns the routine notes, for a format that has collapsible sections.
func (n Notes) Folded() []document.Note {
	return oneExampleEach(document.Notes(n.routine, display.Style{Complete: true}))
}

// FoldedTitle returns a text such as "6 more checks need the cluster".
func (n Notes) FoldedTitle() string {
	noun := "check"
	if n.hasImportant {
		noun = "more check"
	}
	verb := " need "
	if len(n.routine) == 1 {
		verb = " needs "
	}

	subject := display.Count(len(n.routine), noun) + verb
	switch {
	case !n.comparedWithFiles:
		return subject + "further input"
	case n.routine.NeedCluster() < len(n.routine):
		return subject + "the cluster or other input"
	}
	return subject + "the cluster"
}

func (n Notes) foldedLine() string {
	subject, advice := n.FoldedTitle(), "use -o wide to list the checks"
	if len(n.routine) == 1 {
		subject += ", because " + display.Clean(n.routine[0].Because)
		advice = "use -o wide to see what to add"
	}
	if n.comparedWithFiles {
		advice = "use --base live to read the cluster, or " + advice
	}
	return subject + ": " + advice
}

func writeNotes(p *display.Page, notes Notes) {
	document.WriteNotes(p, notes.Shown)
	switch {
	case len(notes.routine) == 0: // nothing is folded
	case len(notes.Shown) > 0:
		p.Line(p.Wrap(notes.foldedLine(), "  ", "    "))
	default:
		document.WriteSection(p, document.NotEvaluatedTitle, notes.foldedLine())
	}
}
