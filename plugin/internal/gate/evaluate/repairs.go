package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A repair makes a unit (a chart, Kustomization or the like) build that did not build in the base. In a
// shallow clone, and with earlier versions of this program, it is approved as a whole, because the last
// build is unknown. This file lets such an approval cover what the git history shows to change in that
// unit.

// Pool implements gate.Approver. It falls back to the approval of a repair that causes the rollout.
func (a approver) Pool(r rollout.Rollout) gate.Approval {
	poolApproval := a.Matcher.Pool(r)
	// The approval of a unit does not cover a controller upgrade.
	if poolApproval.Reason != "" || r.Upgrade != "" {
		return poolApproval
	}
	if covering := a.repairApproval(a.Change.Target, verdict.DefinitionOf(&r)); covering.Reason != "" {
		return covering
	}
	if covering := a.wholeUnitApprovalOfObject(a.Change.Target, verdict.DefinitionOf(&r)); covering.Reason != "" {
		return covering
	}
	return poolApproval
}

// repairApproval finds the approval of a repair that causes all changes of an object, and of what it uses.
func (a approver) repairApproval(folder string, ref model.Reference) gate.Approval {
	change := a.gate.change
	if covering := a.unbuiltParentApproval(folder, ref); covering.Reason != "" {
		return covering
	}
	if len(change.Repairs) == 0 {
		return gate.Approval{}
	}

	// Every unit needs an approval. One that has a Reason is valid.
	var answer gate.Approval
	for _, u := range unitsDeliveringChanges(change, folder, ref) {
		answer = a.approvalOfRepairAbove(u)
		if answer.Reason == "" {
			break
		}
	}
	return answer
}

// unbuiltParentApproval finds the approval of a unit that does not build in the base, for an object of
// its child that may be new. Earlier versions of this program treated the object as new, and asked only
// for that approval.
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
			if isSubjectOf(subject, unbuilt) || isSubjectOf(subject, target.Counterpart(unbuilt)) {
				return a.Matcher.Unit(subject)
			}
		}
	}
	return gate.Approval{}
}

func (a approver) fileChanged(name string) bool {
	_, changed := a.gate.change.Files[name]
	return changed
}

func isSubjectOf(subject gate.Unit, u *target.Unit) bool {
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

		subject := gate.Unit{Kind: broken.Kind, Namespace: broken.Namespace, Name: broken.Name, Target: broken.Environment, Digest: baseApprovalDigest(broken)}
		if answer := a.Matcher.Unit(subject); answer.Reason != "" {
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
	if u.OtherSide != nil {
		inputs = slices.Concat(inputs, u.OtherSide.InputFiles)
	}
	for _, name := range inputs {
		if _, changed := change.Files[name]; changed {
			return true
		}
	}
	return false
}

// isMissingOnBothSides reports whether a gap is a file that neither revision has, and that therefore
// contains nothing. It is false for a file that the change itself names by mistake.
func (f *gapFinder) isMissingOnBothSides(u *target.Unit, gap render.Gap) bool {
	switch {
	case !u.LacksFile(gap):
		return false
	case slices.Contains(f.Units.Base, u):
		return true
	case u.OtherSide == nil:
		return false
	case u.Definition == nil:
		return false // without a controller, a script may generate the file before the build
	}
	return slices.ContainsFunc(u.OtherSide.Gaps, func(old render.Gap) bool { return old.Name == gap.Name })
}
