package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// A repair makes a unit build that does not build in the base:
//
//	Monday   A commit misspells a file name in kustomization.yaml, so Flux stops applying the unit.
//	Tuesday  The change that is being checked corrects the name.
//
// With the git history, the change is compared with the last commit that built, and its pools get
// verdicts. A shallow clone lacks that commit, so there the user approves the unit as a whole, as with
// earlier releases. This file lets that approval also count in a run that sees the individual pools.

// repairApproval finds the approval of a repair that causes all changes of an object and of its
// dependencies. folder names the management cluster.
func (a approver) repairApproval(folder string, ref model.Reference) gate.Approval {
	change := a.gate.change
	if covering := a.unbuiltParentApproval(folder, ref); isApproved(covering) {
		return covering
	}
	if len(change.Repairs) == 0 {
		return gate.Approval{}
	}
	return approvalOfAll(unitsDeliveringChanges(change, folder, ref), a.approvalOfRepairAbove)
}

// unbuiltParentApproval handles a broken unit that defines another, as a Kustomization defines a
// HelmRelease. The base then lacks the child's objects, so they look new although they may exist. Earlier
// releases took them for new, and asked only for an approval of the parent.
func (a approver) unbuiltParentApproval(folder string, ref model.Reference) gate.Approval {
	for _, s := range a.gate.change.Scopes {
		o := s.Outcome(ref)
		if s.Folder != folder || o == nil || o.Action != apply.Create {
			continue
		}

		u := o.RenderedInHead[0].Unit
		unbuilt := target.HiddenBy(u)
		if unbuilt == nil || slices.ContainsFunc(u.InputFiles, a.fileChanged) {
			continue // the parent's approval covers only the child's definition, not its files
		}

		for _, subject := range a.gate.unaccounted {
			if isRequestFor(subject, unbuilt) || isRequestFor(subject, target.Counterpart(unbuilt)) {
				return a.matcher.Unit(subject)
			}
		}
	}
	return gate.Approval{}
}

func (a approver) fileChanged(name string) bool {
	_, changed := a.gate.change.Files[name]
	return changed
}

func isRequestFor(subject approvalRequest, u *target.Unit) bool {
	id := render.ID{Kind: subject.Kind, Namespace: subject.Namespace, Name: subject.Name}
	return id == u.ID && subject.Target == u.Environment
}

// unitsDeliveringChanges lists the units of the base that deliver the changes of an object and of what
// it uses. An entry is nil for a unit that only the head has.
func unitsDeliveringChanges(change *pipeline.Change, folder string, ref model.Reference) []*target.Unit {
	var units []*target.Unit
	for _, s := range change.Scopes {
		if s.Folder != folder || s.Outcome(ref) == nil {
			continue
		}

		used := s.Dependencies().Used(ref)
		for _, o := range s.Outcomes() {
			if used[o.Reference] && o.Changes() {
				units = append(units, unitsInBase(o)...)
			}
		}
	}
	return units
}

func unitsInBase(o *apply.Outcome) []*target.Unit {
	var units []*target.Unit
	for _, m := range o.RenderedInBase {
		units = append(units, m.Unit)
	}
	for _, m := range o.RenderedInHead {
		units = append(units, m.Unit.OtherSide)
	}
	return units
}

// approvalOfRepairAbove finds the approval of a repair of u or an ancestor, if nothing else changes in u.
func (a approver) approvalOfRepairAbove(u *target.Unit) gate.Approval {
	change := a.gate.change
	if u == nil || hasOwnEdits(change, u) {
		return gate.Approval{}
	}

	for _, repair := range change.Repairs {
		broken := repair.Unit
		if repair.Search != pipeline.Found || !u.IsWithin(broken.Unit) {
			continue
		}

		subject := approvalRequest{Kind: broken.Kind, Namespace: broken.Namespace, Name: broken.Name, Target: broken.Environment, Digest: baseApprovalDigest(broken)}
		if answer := a.matcher.Unit(subject); isApproved(answer) {
			return answer
		}
	}
	return gate.Approval{}
}

// hasOwnEdits reports whether the files of a unit that is not itself repaired change. The approval of
// an ancestor covers only its definition.
func hasOwnEdits(change *pipeline.Change, u *target.Unit) bool {
	for _, repair := range change.Repairs {
		if repair.Unit.SameAs(u.Unit) {
			return false
		}
	}

	inputs := u.InputFiles
	if inBothRevisions(u) {
		inputs = slices.Concat(inputs, u.OtherSide.InputFiles)
	}
	for _, name := range inputs {
		if _, changed := change.Files[name]; changed {
			return true
		}
	}
	return false
}
