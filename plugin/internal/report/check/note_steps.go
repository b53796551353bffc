package check

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// The advice of a note that explains the verdict is often the safe way forward. It therefore moves from "Not
// evaluated" to "Next", where it stands before the approval:
//
//	Next
//	  For MachineDeployment prod/web: use two commits, and let the first sync before you merge the second.
//	  If you have reviewed the change, and accept its unknown effect on machines, run this ...

func (d *Check) noteSteps(style display.Style) []string {
	notes := lists.Filter(d.NotEvaluated(), d.hasOwnStep())
	advice := lists.Map(lists.GroupBy(notes, func(n model.NotEvaluated) string { return n.How }), func(same []model.NotEvaluated) string {
		return adviceText(lists.Map(same, func(n model.NotEvaluated) string { return document.About(n.Object, "") }), same[0].How)
	})
	return firstOfSeries(advice, style)
}

// hasOwnStep selects the notes whose advice is a step. It leaves out the advice that a finding gives.
func (d *Check) hasOwnStep() func(model.NotEvaluated) bool {
	v := VerdictOf(d)
	first, repeatsNodePoolCause, inFindings := v.unknown.firstMissing, v.repeatsNodePoolCause(), d.remedyTexts()
	return func(n model.NotEvaluated) bool {
		switch {
		case v.run.status == statusAllowed, n.Object == nil, advisesReview(n.How), inFindings[n.How]:
			return false
		case n.ID == model.IntermediateStateNoteID, repeatsNodePoolCause(n):
			return true
		case n.ID == model.RemovalNoteID:
			return v.run.status == statusBlocked && !v.isAboutUnpruned(n)
		}
		return first.scope == missingForPool && len(v.unknown.refusedReads) == 0 && n.ID == first.note.ID && n.How == first.note.How
	}
}

func (d *Check) remedyTexts() map[string]bool {
	texts := map[string]bool{}
	for _, f := range d.Findings() {
		if f.Fix == nil || f.Suppressed != nil {
			continue
		}
		texts[f.Fix.Description] = true
		for _, r := range f.Fix.Remedies {
			texts[r.Text] = true
		}
	}
	return texts
}

// withoutAdviceOfNext removes from notes what NextSteps says. That includes an approval, which only its last step
// offers, and only if it helps.
func (d *Check) withoutAdviceOfNext(notes []model.NotEvaluated) []model.NotEvaluated {
	hasOwnStep, isInNext := d.hasOwnStep(), map[string]bool{model.ReviewAdvice: true}
	for _, f := range d.Findings() {
		if remedy, found := leadingRemedy(f); found {
			isInNext[remedy.Text] = true
		}
	}
	for i, n := range notes {
		if isInNext[n.How] || hasOwnStep(n) {
			notes[i].How = ""
		}
	}
	return notes
}

// advisesReview reports whether advice knows nothing better than an approval. It has its best remedy first.
func advisesReview(advice string) bool {
	return advice == "" || strings.HasPrefix(advice, model.ReviewAdvice)
}
