package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// approver answers the gate's question whether a pool or an unaccounted change is approved.
//
// An approval may have been recorded by a run that saw less than this one. Without --fetch, for example,
// the user approves a HelmRelease as a whole, but a run that downloads the chart sees its objects. So if
// something has no approval of its own, the approver looks for a wider one that covers it.
type approver struct {
	matcher *approval.Matcher
	gate    *gatekeeper
	former  formerVerdicts
	// removedObject returns the old manifest of an object that the change may delete, or nil.
	removedObject    func(model.Reference) *model.Object
	poolsInClusterOf func(rollout.Rollout) []rollout.Rollout
}

// isApproved reports whether a lookup found a valid approval. Only that has a reason.
func isApproved(answer gate.Approval) bool { return answer.Reason != "" }

// approvalOfAll is approved only if there are items, and lookUp finds an approval for each.
func approvalOfAll[T any](items []T, lookUp func(T) gate.Approval) gate.Approval {
	var answer gate.Approval
	for _, item := range items {
		answer = lookUp(item)
		if !isApproved(answer) {
			break
		}
	}
	return answer
}

// Pool implements gate.Approver.
func (a approver) Pool(r rollout.Rollout) gate.Approval {
	direct := a.matcher.Pool(r)
	if former := a.approvalOfFormerVerdict(r); !isApproved(direct) && isApprovedNowOrLater(former) {
		return former
	}
	rollsForControllerUpgrade := r.Upgrade != "" // no approval of a release covers that
	if isApproved(direct) || rollsForControllerUpgrade {
		return direct
	}

	if covering := a.approvalOfParts(r); isApprovedNowOrLater(covering) && direct.Opens.IsZero() {
		return covering
	}
	if covering := a.unmarkedApprovalOfUpgrade(r); isApprovedNowOrLater(covering) && direct.Opens.IsZero() {
		return covering
	}

	// The user may have approved the pool's kustomization as a whole: either the change repairs it, or an
	// earlier version of this program could not build it.
	folder, pool := a.matcher.Change.Target, verdict.DefinitionOf(&r)
	if covering := a.repairApproval(folder, pool); isApproved(covering) {
		return covering
	}
	if covering := a.wholeUnitApprovalOfObject(folder, pool); isApproved(covering) {
		return covering
	}
	return direct
}

// unmarkedApprovalOfUpgrade keeps the approvals of v0.12.0 and earlier valid. Those releases wrote no entry
// for a pinned pool, even with the feature gate for pins off. Their entry for the Cluster's upgrade covers it.
func (a approver) unmarkedApprovalOfUpgrade(pinned rollout.Rollout) gate.Approval {
	for _, pool := range a.upgradesBesidePin(pinned) {
		if answer := a.matcher.Unmarked().Pool(pool); isApprovedNowOrLater(answer) {
			return answer
		}
	}
	return gate.Approval{}
}

// upgradesBesidePin returns the pools that a Cluster's upgrade rolls, if that upgrade is the only risk to a
// pinned pool.
func (a approver) upgradesBesidePin(pinned rollout.Rollout) []rollout.Rollout {
	hasOtherRisk := pinned.Replaces() || pinned.How != "" || pinned.Why != "" || pinned.GatedScaleDown != nil
	if !pinned.MayIgnorePin || hasOtherRisk {
		return nil
	}
	isUpgrade := func(c rollout.Cause) bool { return c.Path == "spec.topology.version" }
	return lists.Filter(a.poolsInClusterOf(pinned), func(pool rollout.Rollout) bool {
		return pool.Replaces() && slices.ContainsFunc(pool.Because, isUpgrade)
	})
}

// Unit implements gate.Approver. It looks up a release, object or file whose effect is unknown.
func (a approver) Unit(request approvalRequest) gate.Approval {
	direct := a.matcher.Unit(request)
	needed := a.gate.neededByRequest[request]
	if isApproved(direct) || needed == nil {
		return direct
	}

	for _, digest := range needed.formerDigests { // as earlier versions of this program stored them
		former := request
		former.Digest = digest
		if answer := a.matcher.Unit(former); isApproved(answer) {
			return answer
		}
	}
	if covering := a.coveringApproval(request, needed.coveredBy); isApproved(covering) {
		return covering
	}
	hasAllowAnnotation := needed.annotation != ""
	if hasAllowAnnotation && !a.matcher.Change.RequireApproval {
		return gate.Approval{Reason: needed.annotation}
	}
	return direct // It may say why a recorded approval does not count.
}

// coveringApproval looks for a wider approval that includes the request. It tries, in order:
//
//   - the releases in coveredBy, such as the HelmRelease that renders the changed object;
//   - the ApplicationSets that generate those;
//   - the repair of a broken kustomization that delivers the object;
//   - a kustomization that earlier versions of this program could not build.
func (a approver) coveringApproval(request approvalRequest, coveredBy []approvalRequest) gate.Approval {
	if answer := approvalOfAll(coveredBy, a.matcher.Unit); isApproved(answer) {
		return answer
	}
	if answer := approvalOfAll(a.gate.generatingSets(coveredBy), a.matcher.Unit); isApproved(answer) {
		return answer
	}
	if request.Object != nil && !manifest.IsUnit(request.Object) {
		if answer := a.repairApproval(request.Target, request.Object.Reference()); isApproved(answer) {
			return answer
		}
	}
	return a.wholeUnitApprovalOfRequest(request)
}
