package fn

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// noteLines lists the checks that were not evaluated. Routine notes share one line with only their ids,
// and notes that a finding repeats are left out. The KRM results have all notes in full.
func (c *invocation) noteLines(doc *report.Check, notes []model.NotEvaluated) []string {
	if doc.RequireComplete {
		return groupedNotes(notes)
	}

	nodePools := doc.NodePools
	if !c.hasBase() {
		nodePools = nil // Their verdicts are unknown for lack of a base, and not because of these notes.
	}
	important, routine := evidence.Fold(notes, nodePools) // Routine notes do not affect the verdict.
	lines := groupedNotes(evidence.NotInFindings(important, doc.Findings(), report.Place))
	if len(routine) == 0 {
		return lines
	}
	return append(lines, report.Clean(routineText(routine))+"; see `kubectl rollout-pin rules explain ID`")
}

// groupedNotes returns the reason and the remedy for each group of notes that differ only in their object.
func groupedNotes(notes []model.NotEvaluated) []string {
	var lines []string
	for _, same := range lists.GroupBy(notes, func(n model.NotEvaluated) [2]string { return [2]string{n.ID, n.Because} }) {
		lines = append(lines, report.Clean("not evaluated "+same[0].ID+objectList(same)+": "+same[0].Because))
		if remedy := remedyOf(same[0]); remedy != "" {
			lines = append(lines, "  fix: "+report.Clean(remedy))
		}
	}
	return lines
}

// remedyOf returns what the user of a function can do about a note, or "". The remedies of most notes
// name flags of `check`, which a function lacks.
func remedyOf(n model.NotEvaluated) string {
	switch {
	case checkrun.LacksBase(n), n.ID == noRenderPin.ID:
		return n.How
	case n.ID == "placeholder":
		return giveValues
	case n.ID == "reference":
		return "add the missing object to the build, or to spec.base"
	}
	return ""
}

// routineText names the ids of notes, and the objects that each group of ids is about.
func routineText(notes []model.NotEvaluated) string {
	if len(notes) == 0 {
		return ""
	}

	byID := lists.GroupBy(notes, func(n model.NotEvaluated) string { return n.ID })
	var parts []string
	for _, group := range lists.GroupBy(byID, objectList) {
		ids := lists.SortedUnique(lists.Map(group, func(same []model.NotEvaluated) string { return same[0].ID }))
		parts = append(parts, strings.Join(ids, ", ")+objectList(group[0]))
	}
	slices.Sort(parts)
	return "not evaluated for lack of input: " + strings.Join(parts, " and ")
}

const maxNamedObjects = 3

// objectList names the notes' objects in parentheses, or returns "" if they have none.
func objectList(notes []model.NotEvaluated) string {
	var names []string
	for _, n := range notes {
		if n.Object != nil {
			names = append(names, n.Object.Kind+" "+path.Join(n.Object.Namespace, n.Object.Name))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return " (" + lists.JoinAtMost(lists.SortedUnique(names), maxNamedObjects) + ")"
}

// helpLines returns a link to the guide if the gate blocks the change.
func helpLines(doc *report.Check) []string {
	blocks := func(f *model.Finding) bool { return f.Suppressed == nil && gate.Enforces(f.Rule) }
	if doc.FailOn == "never" || !slices.ContainsFunc(doc.Findings(), blocks) {
		return nil
	}
	return []string{"help: " + project.FileURL("docs/guides/blocked.md")}
}
