package check

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// shortenedFindings returns the findings for a report that people read from top to bottom. A finding that
// asks for an approval is written to stand alone, with the size and cause of the rollout. Such a report has
// already listed those, and ends with the approve command, so only the finding's short Statement is kept:
//
//	MachineDeployment prod/web needs an approval
//	fix: revert the change, or approve it as shown below
func (d *Check) shortenedFindings() []*model.Finding {
	adviceForUnknown := sync.OnceValue(d.adviceForUnknown)
	return lists.Map(d.withRefusedResultsQualified(d.Findings()), func(f *model.Finding) *model.Finding {
		short := *f
		if gate.Approvable(f.Rule) {
			short.Message = cmp.Or(f.Statement, f.Message)
		}
		if f.Fix == nil || len(f.Fix.Remedies) == 0 {
			return &short
		}

		short.Fix = withRemedies(f.Fix, lists.FilterMap(f.Fix.Remedies, func(r model.Remedy) (model.Remedy, bool) {
			switch {
			case r.Kind == model.RemedyApprove && gate.Approvable(f.Rule) && len(d.Approve) > 0:
				r.Text = "approve it as shown below"
			case r.Kind == model.RemedyKeepPool && VerdictOf(d).unprunedObjects.has(f.Object): // Its owner keeps it.
				r.Text = "revert the change"
			case r.Kind == model.RemedyFollowNotes:
				r.Text = adviceForUnknown()
			}
			return r, r.Kind != model.RemedyConsequence // The verdict says what follows if an error is accepted.
		}))
		return &short
	})
}

// adviceForUnknown gives the advice itself if the only note is about an unknown pool, and else names the sections that have it.
func (d *Check) adviceForUnknown() string {
	notes := lists.Filter(notesToShow(d, display.Style{}).Shown, func(n document.Note) bool { return n.How != "" })
	hasNext := VerdictOf(d).NextStep() != ""
	switch {
	case hasNext && len(notes) > 0:
		return model.FollowNotes().Text
	case hasNext:
		return `follow the advice under "next"`
	case len(notes) == 0:
		return "revert the change"
	case len(notes) == 1 && slices.Contains(poolNoteIDs, notes[0].ID):
		return notes[0].How
	}
	return `follow the advice under "not evaluated"`
}

func isUnknownRolloutFinding(f *model.Finding) bool { return f.Rule == "rollout/not-known" }
