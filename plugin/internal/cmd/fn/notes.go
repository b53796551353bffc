package fn

import (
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
func noteLines(doc *report.Check) []string {
	if doc.RequireComplete {
		return lists.Map(doc.NotEvaluated(), noteLine)
	}

	important, routine := evidence.Fold(doc.NotEvaluated(), doc.NodePools)
	lines := lists.Map(evidence.Unstated(important, doc.Findings(), report.Place), noteLine)
	if len(routine) == 0 {
		return lines
	}

	ids := lists.Set(lists.Map(routine, func(n model.NotEvaluated) string { return n.ID }))
	return append(lines, "not evaluated for lack of input: "+strings.Join(ids, ", ")+"; see `kubectl rollout-pin rules explain ID`")
}

func noteLine(n model.NotEvaluated) string {
	return report.Clean("not evaluated " + n.ID + ": " + n.Because)
}

// helpLines send an author whom the gate blocks to the guide.
func helpLines(doc *report.Check) []string {
	blocks := func(f *model.Finding) bool { return f.Suppressed == nil && gate.Enforces(f.Rule) }
	if doc.FailOn == "never" || !slices.ContainsFunc(doc.Findings(), blocks) {
		return nil
	}
	return []string{"help: " + project.FileURL("docs/guides/blocked.md")}
}
