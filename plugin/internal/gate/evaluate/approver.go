package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// approver answers the gate's question whether a pool or an unaccounted change is approved.
//
// An approval may have been recorded by a run that saw less than this one. Without --fetch, for example,
// the user approves a HelmRelease as a whole, but a run that downloads the chart sees its objects. So if
// a subject has no approval of its own, the approver looks for a wider one that covers it.
type approver struct {
	matcher *approval.Matcher
	gate    *gatekeeper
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
	// The approval of a unit does not cover a controller upgrade.
	if isApproved(direct) || r.Upgrade != "" {
		return direct
	}

	folder, pool := a.matcher.Change.Target, verdict.DefinitionOf(&r)
	if covering := a.repairApproval(folder, pool); isApproved(covering) {
		return covering
	}
	if covering := a.wholeUnitApprovalOfObject(folder, pool); isApproved(covering) {
		return covering
	}
	return direct
}

// Unit implements gate.Approver. A gate.Unit is any unaccounted change: of a unit, an object or a file.
func (a approver) Unit(u approvalRequest) gate.Approval {
	direct := a.matcher.Unit(u)
	subject := a.gate.neededByRequest[u]
	if isApproved(direct) || subject == nil {
		return direct
	}

	for _, digest := range subject.formerDigests {
		former := u
		former.Digest = digest
		if answer := a.matcher.Unit(former); isApproved(answer) {
			return answer
		}
	}
	if covering := a.coveringApproval(u, subject.coveredBy); isApproved(covering) {
		return covering
	}
	if subject.annotation != "" && !a.matcher.Change.RequireApproval {
		return gate.Approval{Reason: subject.annotation}
	}
	return direct // It may say why a recorded approval does not count.
}

// coveringApproval tries the approvals of the units that cover u, of their ApplicationSets, of the repair
// of a broken build, and of a kustomization that earlier releases could not build.
func (a approver) coveringApproval(u approvalRequest, coveredBy []approvalRequest) gate.Approval {
	if answer := approvalOfAll(coveredBy, a.matcher.Unit); isApproved(answer) {
		return answer
	}
	if answer := approvalOfAll(a.gate.generatingSets(coveredBy), a.matcher.Unit); isApproved(answer) {
		return answer
	}
	if u.Object != nil && !manifest.IsUnit(u.Object) {
		if answer := a.repairApproval(u.Target, u.Object.Reference()); isApproved(answer) {
			return answer
		}
	}
	return a.wholeUnitApprovalOfSubject(u)
}
