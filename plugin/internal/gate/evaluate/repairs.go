package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
)

// A repair makes a Kustomization or other unit build that does not build in the base:
//
//	Monday   A commit misspells a file name in kustomization.yaml, so Flux stops applying the unit.
//	Tuesday  The change that is being checked corrects the name.
//
// With the git history, the change is compared with the last commit that built, and its pools get
// verdicts. A shallow clone lacks that commit, so there the user approves the unit as a whole, as with
// earlier releases. This file lets that approval also count in a run that sees the individual pools.

// repairApproval returns the approval that covers an object of the management cluster in mgmtFolder, or
// the zero value. The object and its dependencies may come from several units. Each unit that changes
// one of them must be part of an approved repair.
func (a approver) repairApproval(mgmtFolder string, ref model.Reference) gate.Approval {
	change := a.gate.change
	if len(change.Repairs) == 0 {
		return gate.Approval{}
	}
	return approvalOfAll(unitsDeliveringChanges(change, mgmtFolder, ref), a.approvalOfRepairedAncestor)
}

func isRequestFor(request approvalRequest, u *target.Unit) bool {
	id := render.ID{Kind: request.Kind, Namespace: request.Namespace, Name: request.Name}
	return id == u.ID && request.Target == u.Environment
}

// approvalOfRepairedAncestor finds the approval of a repair of u or an ancestor, if nothing else changes in u.
func (a approver) approvalOfRepairedAncestor(u *target.Unit) gate.Approval {
	change := a.gate.change
	if u == nil || hasEditsBeyondRepair(change, u) {
		return gate.Approval{}
	}

	for _, repair := range change.Repairs {
		broken := repair.Unit
		foundLastGoodCommit := repair.Search == pipeline.Found
		if !foundLastGoodCommit || !u.IsWithin(broken.Unit) {
			continue
		}

		// This is what a run in a shallow clone asks the user to approve.
		request := approvalRequest{Kind: broken.Kind, Namespace: broken.Namespace, Name: broken.Name, Target: broken.Environment, Digest: gaps.BaseApprovalDigest(broken)}
		if answer := a.matcher.Unit(request); isApprovedNowOrLater(answer) {
			return answer
		}
	}
	return gate.Approval{}
}

// hasEditsBeyondRepair reports whether the change also edits the files of a unit below the repaired one.
// Approving a repaired Kustomization covers the HelmRelease in it, but not an edit of that release's chart.
func hasEditsBeyondRepair(change *pipeline.Change, u *target.Unit) bool {
	for _, repair := range change.Repairs {
		if repair.Unit.SameAs(u.Unit) {
			return false
		}
	}

	inputs := u.InputFiles
	if u.InBothRevisions() {
		inputs = slices.Concat(inputs, u.OtherSide.InputFiles)
	}
	for _, name := range inputs {
		if _, changed := change.Files[name]; changed {
			return true
		}
	}
	return false
}
