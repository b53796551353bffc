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
)

// Earlier versions of this program did not build a kustomization that patches a missing remote part.
// They asked for one approval of the whole unit, and saw neither its objects nor the units that it
// defines. This file lets such an approval cover what the build now shows.

// changedUnitLeavesOutEdits reports whether the change concerns any such kustomization.
func changedUnitLeavesOutEdits(change *pipeline.Change) bool {
	if change.Units == nil {
		return false
	}
	return slices.ContainsFunc(slices.Concat(change.Units.Head, change.Units.Base), func(u *target.Unit) bool {
		return u.Changed() && u.LeavesOutEdits()
	})
}

// wholeUnitApprovalOfObject finds such approvals for all changes of an object, and of what it uses.
func (a approver) wholeUnitApprovalOfObject(folder string, ref model.Reference) gate.Approval {
	var answer gate.Approval
	if !a.gate.mayHaveWholeUnitApprovals {
		return answer
	}

	for _, u := range unitsCausingChanges(a.gate.change, folder, ref) {
		answer = a.wholeUnitApproval(u, unitSet{})
		if answer.Reason == "" {
			break
		}
	}
	return answer
}

// unitsCausingChanges is like unitsDeliveringChanges. But for an object that is deleted with its
// Namespace or CRD, it lists the units that delivered those.
func unitsCausingChanges(change *pipeline.Change, folder string, ref model.Reference) []*target.Unit {
	var units []*target.Unit
	for _, s := range change.Scopes {
		if o := s.Outcome(ref); s.Folder != folder || o == nil || !o.DeletedWithContainer() {
			continue
		}

		for _, container := range s.Outcomes() {
			if container.Action >= apply.MayDelete && isContainerOf(container, ref) {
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

// wholeUnitApprovalOfSubject finds such an approval for a unit or an object with an unknown effect.
func (a approver) wholeUnitApprovalOfSubject(subject gate.Unit) gate.Approval {
	if !a.gate.mayHaveWholeUnitApprovals {
		return gate.Approval{}
	}

	units := a.gate.change.Units
	for _, u := range slices.Concat(units.Head, units.Base) {
		if isSubjectOf(subject, u) {
			return a.wholeUnitApproval(u, unitSet{})
		}
	}
	if subject.Object == nil {
		return gate.Approval{}
	}
	return a.wholeUnitApprovalOfObject(subject.Target, subject.Object.Reference())
}

// wholeUnitApproval finds such an approval of u, a unit of either side. If the files of u are
// unchanged, those of the changed units that define it and supply its values count too.
func (a approver) wholeUnitApproval(u *target.Unit, visiting unitSet) gate.Approval {
	if u == nil || visiting[u] {
		return gate.Approval{}
	}
	visiting[u] = true
	defer delete(visiting, u)

	for _, subject := range a.wholeUnitSubjects(u) {
		if answer := a.Matcher.Unit(subject); answer.Reason != "" {
			return answer
		}
	}
	if hasOwnEdits(a.gate.change, u) {
		return gate.Approval{}
	}

	var answer gate.Approval
	for _, supplier := range a.changedSuppliers(u) {
		answer = a.wholeUnitApproval(supplier, visiting)
		if answer.Reason == "" {
			break
		}
	}
	return answer
}

// changedSuppliers lists the changed units that deliver the definition, the values or the source of u.
func (a approver) changedSuppliers(u *target.Unit) []*target.Unit {
	suppliers := append([]*render.Unit{u.Parent}, u.Providers...)
	if u.OtherSide != nil {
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
func (a approver) wholeUnitSubjects(u *target.Unit) []gate.Unit {
	head, base := u, u.OtherSide
	if !slices.Contains(a.gate.change.Units.Head, u) {
		head, base = base, head
	}

	var subjects []gate.Unit
	add := func(id render.ID, digest string) {
		subjects = append(subjects, gate.Unit{Kind: id.Kind, Namespace: id.Namespace, Name: id.Name, Target: u.Environment, Digest: digest})
	}
	if base != nil && base.LeavesOutEdits() {
		add(base.ID, baseApprovalDigest(base))
	}
	if head == nil || !head.LeavesOutEdits() {
		return subjects
	}

	if head.Definition != nil {
		add(head.ID, head.ApprovalDigest)
	}
	// A root that delivers itself was only known as a folder.
	if folder, found := head.UnbuiltFolder(); found {
		for _, gapDigest := range folder.GapDigests {
			add(folder.ID, manifest.Hash(folder.Approval, gapDigest))
		}
	}
	return subjects
}
