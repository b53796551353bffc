package check

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// shortenedFindings returns the findings for a report that people read from top to bottom. A finding that
// asks for an approval is written to stand alone, with the size and cause of the rollout. Such a report has
// already listed those, and ends with the approve command, so only the finding's short Statement is kept:
//
//	MachineDeployment prod/web needs an approval
//	fix: revert the change, or approve it as shown below
func (d *Check) shortenedFindings() []*model.Finding {
	return lists.Map(d.withRefusedResultsQualified(d.Findings()), func(f *model.Finding) *model.Finding {
		if !gate.Approvable(f.Rule) {
			return withoutConsequence(f)
		}

		short := *f
		short.Message = cmp.Or(f.Statement, f.Message)
		if short.Fix != nil && len(d.Approve) > 0 {
			short.Fix = model.ReplaceRemedy(short.Fix, model.RemedyApprove, "approve it as shown below")
		}
		return &short
	})
}

func isUnknownRolloutFinding(f *model.Finding) bool { return f.Rule == "rollout/not-known" }
