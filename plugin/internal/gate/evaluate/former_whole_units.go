package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
)

// This file keeps one kind of stored approval valid. It concerns a kustomization that patches a remote
// base which was not downloaded:
//
//	Earlier releases  did not build it at all, and asked for one approval of the whole
//	                  kustomization: a whole-unit approval.
//	This release      builds it without the base and its patches. It sees the
//	                  local pools and the HelmReleases that the kustomization defines, and gates each.
//
// A user who upgrades while such a change is open has only the whole-unit approval. It must therefore count
// for every pool and HelmRelease that the build now shows.

// mayHaveWholeUnitApprovals reports whether any changed unit may have a whole-unit approval.
func mayHaveWholeUnitApprovals(change *pipeline.Change) bool {
	if change.Units == nil {
		return false
	}
	return slices.ContainsFunc(change.Units.HeadAndBase(), func(u *target.Unit) bool {
		return u.Changed() && patchesMissingRemoteBase(u)
	})
}

// wholeUnitApprovalOfObject approves an object if every unit that changes it, or one of its
// dependencies, has a whole-unit approval.
func (a approver) wholeUnitApprovalOfObject(mgmtFolder string, ref model.Reference) gate.Approval {
	if !a.gate.mayHaveWholeUnitApprovals {
		return gate.Approval{}
	}
	return approvalOfAll(unitsCausingChanges(a.gate.change, mgmtFolder, ref), func(u *target.Unit) gate.Approval {
		return a.wholeUnitApproval(u, target.UnitSet{})
	})
}

// wholeUnitApprovalOfRequest finds a whole-unit approval for a unit or an object with an unknown effect.
func (a approver) wholeUnitApprovalOfRequest(request approvalRequest) gate.Approval {
	if !a.gate.mayHaveWholeUnitApprovals {
		return gate.Approval{}
	}

	units := a.gate.change.Units
	for _, u := range slices.Concat(units.Head, units.Base) {
		if isRequestFor(request, u) {
			return a.wholeUnitApproval(u, target.UnitSet{})
		}
	}
	if request.Object == nil {
		return gate.Approval{}
	}
	return a.wholeUnitApprovalOfObject(request.Target, request.Object.Reference())
}

// wholeUnitApproval finds the whole-unit approval of u, a unit of either revision. If the files of u are
// unchanged, it changes only through the units that define it or supply its values, so their approvals
// count too. visiting breaks cycles among those units.
func (a approver) wholeUnitApproval(u *target.Unit, visiting target.UnitSet) gate.Approval {
	if u == nil || visiting[u] {
		return gate.Approval{}
	}
	visiting[u] = true
	defer delete(visiting, u)

	for _, request := range a.formerRequests(u) {
		if answer := a.matcher.Unit(request); isApprovedNowOrLater(answer) {
			return answer
		}
	}
	// The approval of a Kustomization covers a HelmRelease in it, but not an edit of that release's chart.
	if hasEditsBeyondRepair(a.gate.change, u) { // Its own files are edited.
		return gate.Approval{}
	}
	return approvalOfAll(a.changedSuppliers(u), func(supplier *target.Unit) gate.Approval {
		return a.wholeUnitApproval(supplier, visiting)
	})
}

// changedSuppliers lists the changed units that deliver the definition, the values or the source of u.
// Parent delivers the first, and Providers the others. OtherSide is u in the other revision.
func (a approver) changedSuppliers(u *target.Unit) []*target.Unit {
	suppliers := append([]*render.Unit{u.Parent}, u.Providers...)
	if u.InBothRevisions() {
		suppliers = append(suppliers, u.OtherSide.Parent)
		suppliers = append(suppliers, u.OtherSide.Providers...)
	}

	var changed []*target.Unit
	units := a.gate.change.Units
	for _, other := range slices.Concat(units.Head, units.Base) {
		if !other.IsVersionOf(u) && other.Changed() && slices.Contains(suppliers, other.Unit) {
			changed = append(changed, other)
		}
	}
	return changed
}

// formerRequests reconstructs the names and digests that an earlier release asked the user to approve
// for u. There are none for a unit that it built.
func (a approver) formerRequests(u *target.Unit) []approvalRequest {
	head, base := u, u.OtherSide
	if !slices.Contains(a.gate.change.Units.Head, u) {
		head, base = base, head
	}

	var requests []approvalRequest
	add := func(id render.ID, digest string) {
		requests = append(requests, approvalRequest{Kind: id.Kind, Namespace: id.Namespace, Name: id.Name, Target: u.Environment, Digest: digest})
	}
	if base != nil && patchesMissingRemoteBase(base) {
		add(base.ID, gaps.BaseApprovalDigest(base))
	}
	if head == nil || !patchesMissingRemoteBase(head) {
		return requests
	}

	if head.IsControllerManaged() { // A Flux or Argo CD object defines it, and the approval names that.
		add(head.ID, head.ApprovalDigest)
	}
	// A Kustomization such as flux-system is defined in its own folder. Without building that folder,
	// earlier releases did not see the Kustomization, and so named the folder in the approval.
	if folder, found := head.UnbuiltFolder(); found {
		// The approval was for one of the folder's missing parts, or for its failed build.
		for _, gapDigest := range folder.GapDigests {
			add(folder.ID, manifest.Hash(folder.Approval, gapDigest))
		}
	}
	return requests
}

func patchesMissingRemoteBase(u *target.Unit) bool { return u.LeavesOutEdits() }
