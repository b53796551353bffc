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
		if !gate.Approvable(f.Rule) {
			return withoutConsequence(f)
		}

		short := *f
		short.Message = cmp.Or(f.Statement, f.Message)
		if short.Fix != nil && len(d.Approve) > 0 {
			short.Fix = model.ReplaceRemedy(short.Fix, model.RemedyApprove, "approve it as shown below")
		}
		if short.Fix != nil {
			short.Fix = withPresentSections(short.Fix, adviceForUnknown)
		}
		return &short
	})
}

// followEitherSection is the gate's remedy for an unknown verdict. The gate cannot know which sections a report has.
const followEitherSection = `follow the advice under "next" or "not evaluated"`

func withPresentSections(fix *model.Fix, advice func() string) *model.Fix {
	i := slices.IndexFunc(fix.Remedies, func(r model.Remedy) bool { return r.Text == followEitherSection })
	if i < 0 {
		return fix
	}
	remedies := slices.Clone(fix.Remedies)
	remedies[i].Text = advice()
	return withRemedies(fix, remedies)
}

// adviceForUnknown names only the sections that give advice in every layout of this report.
func (d *Check) adviceForUnknown() string {
	hasNext := VerdictOf(d).NextStep() != ""
	hasNotes := slices.ContainsFunc(notesToShow(d, display.Style{}).Shown, func(n document.Note) bool { return n.How != "" })
	switch {
	case hasNext && hasNotes:
		return followEitherSection
	case hasNext:
		return `follow the advice under "next"`
	case hasNotes:
		return `follow the advice under "not evaluated"`
	}
	return "revert the change"
}

func isUnknownRolloutFinding(f *model.Finding) bool { return f.Rule == "rollout/not-known" }
