package evaluate

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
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

// isApprovedNowOrLater also accepts an approval that a preflight holds back until its window opens.
func isApprovedNowOrLater(answer gate.Approval) bool {
	return isApproved(answer) || !answer.Opens.IsZero()
}

// firstApproval tries the ways in which something can be approved, from the narrowest to the widest. The first
// approval decides even if its window has not opened, so that a wider one cannot start a rollout early.
// Without any, it returns the answer of the first way, which may say why a stored entry does not count.
func firstApproval[T any](subject T, ways ...func(T) gate.Approval) gate.Approval {
	var first gate.Approval
	for i, lookUp := range ways {
		switch answer := lookUp(subject); {
		case isApprovedNowOrLater(answer):
			return answer
		case i == 0:
			first = answer
		}
	}
	return first
}

// approvalOfAll returns the approval whose window opens last, if lookUp finds one for each item.
func approvalOfAll[T any](items []T, lookUp func(T) gate.Approval) gate.Approval {
	var opensLast gate.Approval
	for _, item := range items {
		answer := lookUp(item)
		if !isApprovedNowOrLater(answer) {
			return gate.Approval{}
		}
		if !answer.Opens.Before(opensLast.Opens) {
			opensLast = answer
		}
	}
	return opensLast
}

// Pool implements gate.Approver.
func (a approver) Pool(r rollout.Rollout) gate.Approval {
	if a.matcher.Ledger.IsEmpty() {
		return gate.Approval{}
	}
	current := firstApproval(r,
		a.matcher.Pool, // the pool's own entries, then that of its release, then that of the release's ApplicationSet
		unlessUpgraded(a.approvalOfUnseenControlPlane),
		unlessUpgraded(a.forPool(a.repairApproval)),
	)
	if isApprovedNowOrLater(current) {
		return current
	}
	return cmp.Or(a.formerPoolApproval(r), current)
}

// Unit implements gate.Approver. It looks up a release, object or file whose effect is unknown.
func (a approver) Unit(request approvalRequest) gate.Approval {
	needed := a.gate.neededByRequest[request]
	if needed == nil {
		return a.matcher.Unit(request)
	}

	answer := firstApproval(request,
		a.matcher.Unit,
		a.approvalOfCoveringUnits,
		a.approvalOfGeneratingSets,
		a.approvalOfChart,
		forRequest(a.repairApproval),
		a.formerUnitApproval,
	)
	isAllowedByAnnotation := needed.annotation != "" && !a.matcher.Change.RequireApproval
	if isAllowedByAnnotation && !isApproved(answer) {
		return gate.Approval{Reason: needed.annotation}
	}
	return answer
}

// approvalOfCoveringUnits looks up, for example, the HelmRelease that renders a changed object.
func (a approver) approvalOfCoveringUnits(request approvalRequest) gate.Approval {
	return approvalOfAll(a.gate.neededByRequest[request].coveredBy, a.matcher.Unit)
}

func (a approver) approvalOfGeneratingSets(request approvalRequest) gate.Approval {
	return approvalOfAll(a.gate.generatingSets(a.gate.neededByRequest[request].coveredBy), a.matcher.Unit)
}

func (a approver) approvalOfChart(request approvalRequest) gate.Approval {
	for _, ofChart := range a.gate.neededByRequest[request].chartApprovals {
		if answer := a.matcher.Unit(ofChart); isApprovedNowOrLater(answer) {
			return answer
		}
	}
	return gate.Approval{}
}

type (
	poolLookup   func(rollout.Rollout) gate.Approval
	objectLookup func(mgmtFolder string, ref model.Reference) gate.Approval
)

// unlessUpgraded skips a lookup for a pool that a controller upgrade rolls. Only its own entry covers that.
func unlessUpgraded(lookUp poolLookup) poolLookup {
	return func(r rollout.Rollout) gate.Approval {
		if r.Upgrade != "" {
			return gate.Approval{}
		}
		return lookUp(r)
	}
}

// forPool applies a lookup to the object that defines a pool.
func (a approver) forPool(lookUp objectLookup) poolLookup {
	return func(r rollout.Rollout) gate.Approval {
		return lookUp(a.matcher.Change.Target, verdict.DefinitionOf(&r))
	}
}

// forRequest applies a lookup to the object of a request, unless the request is for a unit or a file.
func forRequest(lookUp objectLookup) func(approvalRequest) gate.Approval {
	return func(request approvalRequest) gate.Approval {
		if request.Object == nil || request.Wrapper != "" || manifest.IsUnit(request.Object) {
			return gate.Approval{}
		}
		return lookUp(request.Target, request.Object.Reference())
	}
}
