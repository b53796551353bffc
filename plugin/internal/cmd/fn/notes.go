package fn

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// noteLines say what was not evaluated. A function has no -o wide, so the line for the routine
// notes gives their ids. The results have them all in full.
func noteLines(doc *report.Check, notes []model.NotEvaluated) []string {
	if doc.RequireComplete {
		return groupedNotes(notes)
	}

	important, routine := evidence.Fold(notes, doc.NodePools)
	lines := groupedNotes(evidence.Unstated(important, doc.Findings(), report.Place))
	if len(routine) == 0 {
		return lines
	}
	return append(lines, report.Clean(routineText(routine))+"; see `kubectl rollout-pin rules explain ID`")
}

// groupedNotes has one line for the notes that differ only in their object.
func groupedNotes(notes []model.NotEvaluated) []string {
	var lines []string
	for _, same := range lists.Groups(notes, func(n model.NotEvaluated) [2]string { return [2]string{n.ID, n.Because} }) {
		lines = append(lines, report.Clean("not evaluated "+same[0].ID+objectsOf(same)+": "+same[0].Because))
	}
	return lines
}

// routineText names the ids of notes, and the objects that each group of ids is about.
func routineText(notes []model.NotEvaluated) string {
	if len(notes) == 0 {
		return ""
	}

	byID := lists.Groups(notes, func(n model.NotEvaluated) string { return n.ID })
	var parts []string
	for _, group := range lists.Groups(byID, objectsOf) {
		ids := lists.Set(lists.Map(group, func(same []model.NotEvaluated) string { return same[0].ID }))
		parts = append(parts, strings.Join(ids, ", ")+objectsOf(group[0]))
	}
	slices.Sort(parts)
	return "not evaluated for lack of input: " + strings.Join(parts, " and ")
}

// namedObjects is how many objects of a group of notes are named.
const namedObjects = 3

// objectsOf names them in parentheses. It is empty for notes about the whole build.
func objectsOf(notes []model.NotEvaluated) string {
	var names []string
	for _, n := range notes {
		if n.Object != nil {
			names = append(names, n.Object.Kind+" "+path.Join(n.Object.Namespace, n.Object.Name))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return " (" + lists.Few(lists.Set(names), namedObjects) + ")"
}

// helpLines send an author whom the gate blocks to the guide.
func helpLines(doc *report.Check) []string {
	blocks := func(f *model.Finding) bool { return f.Suppressed == nil && gate.Enforces(f.Rule) }
	if doc.FailOn == "never" || !slices.ContainsFunc(doc.Findings(), blocks) {
		return nil
	}
	return []string{"help: " + project.FileURL("docs/guides/blocked.md")}
}
