package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// The files named former_*.go keep the approvals and baselines of v0.12.0 and earlier valid. The approver
// enters them only through the next two functions, after every current way has failed. Their lists must not
// grow: a harm that a release reports for the first time needs a new approval.

func (a approver) formerPoolApproval(r rollout.Rollout) gate.Approval {
	return firstApproval(r,
		a.matcher.PoolInFormerForms,
		a.approvalOfFormerVerdict,
		unlessUpgraded(a.unmarkedApprovalOfPools),
		unlessUpgraded(a.unmarkedApprovalOfUpgrade),
		unlessUpgraded(a.forPool(a.unbuiltParentApproval)),
		unlessUpgraded(a.forPool(a.wholeUnitApprovalOfObject)),
	)
}

func (a approver) formerUnitApproval(request approvalRequest) gate.Approval {
	return firstApproval(request,
		a.approvalOfFormerDigests,
		forRequest(a.unbuiltParentApproval),
		a.wholeUnitApprovalOfRequest,
	)
}

func (a approver) approvalOfFormerDigests(request approvalRequest) gate.Approval {
	for _, digest := range a.gate.neededByRequest[request].formerDigests {
		request.Digest = digest
		if answer := a.matcher.Unit(request); isApprovedNowOrLater(answer) {
			return answer
		}
	}
	return gate.Approval{}
}

func poolInAnyForm(matcher *approval.Matcher, r rollout.Rollout) gate.Approval {
	return firstApproval(r, matcher.Pool, matcher.PoolInFormerForms)
}

// unmarkedApprovalOfPools keeps the approvals of v0.12.0 and earlier valid. Those releases reported only the
// pools of a deleted cluster. Their entries cover it if there is at least one, and no pool lacks one it needs.
func (a approver) unmarkedApprovalOfPools(cluster rollout.Rollout) gate.Approval {
	if !verdict.IsClusterWithoutMachines(cluster) {
		return gate.Approval{}
	}
	unmarked := a
	unmarked.matcher = a.matcher.Unmarked()

	var opensLast gate.Approval
	for _, pool := range a.poolsInClusterOf(cluster) {
		switch answer := unmarked.Pool(pool); {
		case isApprovedNowOrLater(answer):
			if !answer.Opens.Before(opensLast.Opens) {
				opensLast = answer
			}
		case gate.NeedsApproval(pool):
			return gate.Approval{}
		}
	}
	return opensLast
}

// unmarkedApprovalOfUpgrade keeps the approvals of v0.12.0 and earlier valid. Those releases wrote no entry
// for a pinned pool, even with the feature gate for pins off. Their entry for the Cluster's upgrade covers it,
// but only while that gate is off, since their reports then warned of the pin.
func (a approver) unmarkedApprovalOfUpgrade(pinned rollout.Rollout) gate.Approval {
	for _, pool := range a.upgradesBesidePin(pinned) {
		if answer := poolInAnyForm(a.matcher.Unmarked(), pool); isApprovedNowOrLater(answer) {
			return answer
		}
	}
	return gate.Approval{}
}

// upgradesBesidePin returns the pools that a Cluster's upgrade rolls, if that upgrade is the only risk to a
// pinned pool.
func (a approver) upgradesBesidePin(pinned rollout.Rollout) []rollout.Rollout {
	hasOtherRisk := pinned.Replaces() || pinned.How != "" || pinned.Why != "" || pinned.GatedScaleDown != nil
	if !pinned.MayIgnorePin || a.gate.doubtsPins || hasOtherRisk {
		return nil
	}
	isUpgrade := func(c rollout.Cause) bool { return c.Path == "spec.topology.version" }
	return lists.Filter(a.poolsInClusterOf(pinned), func(pool rollout.Rollout) bool {
		return pool.Replaces() && slices.ContainsFunc(pool.Because, isUpgrade)
	})
}

// unbuiltParentApproval handles a broken unit that defines another, as a Kustomization defines a
// HelmRelease. The base then lacks the child's objects, so they look new although they may exist. Earlier
// releases took them for new, and asked only for an approval of the parent. A newer entry for the parent
// covers no pool: its digest may be that of the base alone, so it would outlast any further edit.
func (a approver) unbuiltParentApproval(mgmtFolder string, ref model.Reference) gate.Approval {
	for _, s := range a.gate.change.Scopes {
		o := s.Outcome(ref)
		if s.Folder != mgmtFolder || o == nil || o.Action != apply.Create {
			continue
		}

		child := o.RenderedInHead[0].Unit
		brokenParentInBase := target.UnbuiltParentInOtherRevision(child)
		if brokenParentInBase == nil {
			continue
		}
		if slices.ContainsFunc(child.InputFiles, a.fileChanged) {
			continue // the parent's approval covers only the child's definition, not its files
		}

		parentInHead := target.Counterpart(brokenParentInBase)
		for _, request := range a.gate.unaccounted { // the changes that need approval because their effect is unknown
			if isRequestFor(request, brokenParentInBase) || isRequestFor(request, parentInHead) {
				return a.matcher.Unmarked().Unit(request)
			}
		}
	}
	return gate.Approval{}
}

func (a approver) fileChanged(name string) bool {
	_, changed := a.gate.change.Files[name]
	return changed
}
