package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
)

// This file keeps one kind of stored approval valid. It concerns a kustomization that patches a remote
// base which was not downloaded:
//
//	Earlier releases  did not build it at all, and asked for one approval of the whole unit.
//	This release      builds it without the base and its patches (the unit LeavesOutEdits). It sees the
//	                  local pools and the units that the kustomization defines, and gates each.
//
// A stored approval of the whole unit must cover all that the build now shows.

// changedUnitLeavesOutEdits reports whether any changed unit may have a whole-unit approval.
func changedUnitLeavesOutEdits(change *pipeline.Change) bool {
	if change.Units == nil {
		return false
	}
	return slices.ContainsFunc(headAndBaseUnits(change), func(u *target.Unit) bool {
		return u.Changed() && u.LeavesOutEdits()
	})
}

// wholeUnitApprovalOfObject approves an object if every unit that changes it, or one of its
// dependencies, has a whole-unit approval. folder names the management cluster.
func (a approver) wholeUnitApprovalOfObject(folder string, ref model.Reference) gate.Approval {
	if !a.gate.mayHaveWholeUnitApprovals {
		return gate.Approval{}
	}
	return approvalOfAll(unitsCausingChanges(a.gate.change, folder, ref), func(u *target.Unit) gate.Approval {
		return a.wholeUnitApproval(u, unitSet{})
	})
}

// unitsCausingChanges lists the units of the base that change an object or its dependencies. For an
// object that is deleted with its Namespace or CRD, these are the units that delivered that container.
func unitsCausingChanges(change *pipeline.Change, folder string, ref model.Reference) []*target.Unit {
	var units []*target.Unit
	for _, s := range change.Scopes {
		if o := s.Outcome(ref); s.Folder != folder || o == nil || !o.DeletedWithContainer() {
			continue
		}

		for _, container := range s.Outcomes() {
			if syncplan.MayDelete(container) && isContainerOf(container, ref) {
				units = append(units, unitsInBase(container)...)
			}
		}
	}
	if len(units) > 0 {
		return units
	}
	return unitsDeliveringChanges(change, folder, ref)
}

func isContainerOf(container *apply.Outcome, ref model.Reference) bool {
	if manifest.IsNamespace(container.GroupKind) {
		return container.Name == ref.Namespace
	}
	return container.GroupKind == manifest.CRD && len(container.Old) > 0 && manifest.Defines(container.Old[0], ref.GroupKind)
}

// wholeUnitApprovalOfSubject finds a whole-unit approval for a unit or an object with an unknown effect.
func (a approver) wholeUnitApprovalOfSubject(subject approvalRequest) gate.Approval {
	if !a.gate.mayHaveWholeUnitApprovals {
		return gate.Approval{}
	}

	units := a.gate.change.Units
	for _, u := range slices.Concat(units.Head, units.Base) {
		if isRequestFor(subject, u) {
			return a.wholeUnitApproval(u, unitSet{})
		}
	}
	if subject.Object == nil {
		return gate.Approval{}
	}
	return a.wholeUnitApprovalOfObject(subject.Target, subject.Object.Reference())
}

// wholeUnitApproval finds the whole-unit approval of u, a unit of either side. If the files of u are
// unchanged, it changes only through the units that define it or supply its values, so their approvals
// count too. visiting breaks cycles among those units.
func (a approver) wholeUnitApproval(u *target.Unit, visiting unitSet) gate.Approval {
	if u == nil || visiting[u] {
		return gate.Approval{}
	}
	visiting[u] = true
	defer delete(visiting, u)

	for _, subject := range a.wholeUnitSubjects(u) {
		if answer := a.matcher.Unit(subject); isApproved(answer) {
			return answer
		}
	}
	if hasOwnEdits(a.gate.change, u) {
		return gate.Approval{}
	}
	return approvalOfAll(a.changedSuppliers(u), func(supplier *target.Unit) gate.Approval {
		return a.wholeUnitApproval(supplier, visiting)
	})
}

// changedSuppliers lists the changed units that deliver the definition, the values or the source of u.
func (a approver) changedSuppliers(u *target.Unit) []*target.Unit {
	suppliers := append([]*render.Unit{u.Parent}, u.Providers...)
	if inBothRevisions(u) {
		suppliers = append(suppliers, u.OtherSide.Parent)
		suppliers = append(suppliers, u.OtherSide.Providers...)
	}

	var changed []*target.Unit
	units := a.gate.change.Units
	for _, other := range slices.Concat(units.Head, units.Base) {
		isItself := other == u || other == u.OtherSide
		if !isItself && other.Changed() && slices.Contains(suppliers, other.Unit) {
			changed = append(changed, other)
		}
	}
	return changed
}

// wholeUnitSubjects lists the subjects under which u may have been approved. There are none for a unit
// that earlier versions built.
func (a approver) wholeUnitSubjects(u *target.Unit) []approvalRequest {
	head, base := u, u.OtherSide
	if !slices.Contains(a.gate.change.Units.Head, u) {
		head, base = base, head
	}

	var subjects []approvalRequest
	add := func(id render.ID, digest string) {
		subjects = append(subjects, approvalRequest{Kind: id.Kind, Namespace: id.Namespace, Name: id.Name, Target: u.Environment, Digest: digest})
	}
	if base != nil && base.LeavesOutEdits() {
		add(base.ID, baseApprovalDigest(base))
	}
	if head == nil || !head.LeavesOutEdits() {
		return subjects
	}

	if isControllerManaged(head) {
		add(head.ID, head.ApprovalDigest)
	}
	// A Kustomization such as flux-system is defined in its own folder. Without building that folder,
	// earlier releases did not see the Kustomization, and so named the folder in the approval.
	if folder, found := head.UnbuiltFolder(); found {
		for _, gapDigest := range folder.GapDigests {
			add(folder.ID, manifest.Hash(folder.Approval, gapDigest))
		}
	}
	return subjects
}
