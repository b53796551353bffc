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

// Without its history, the repair of a unit is approved as a whole: in a shallow clone, and by
// earlier releases. Such an approval covers what the history then shows to change in that unit.

// Pool implements gate.Approver.
func (a approver) Pool(r rollout.Rollout) gate.Approval {
	own := a.Matcher.Pool(r)
	// The approval of a unit says nothing about the controllers.
	if own.Reason != "" || r.Upgrade != "" {
		return own
	}
	if covering := a.repairOf(a.Change.Target, verdict.DefinitionOf(&r)); covering.Reason != "" {
		return covering
	}
	return own
}

// repairOf finds the approval of a repair that makes all changes of an object, and of what it uses.
func (a approver) repairOf(folder string, ref model.Reference) gate.Approval {
	change := a.gate.change
	if covering := a.unbuiltParentOf(folder, ref); covering.Reason != "" {
		return covering
	}
	if len(change.Repairs) == 0 {
		return gate.Approval{}
	}

	var answer gate.Approval
	for _, u := range unitsBehind(change, folder, ref) {
		answer = a.repairAbove(u)
		if answer.Reason == "" {
			break
		}
	}
	return answer
}

// unbuiltParentOf finds the approval of a unit that is not built in the base, for an object below it
// that may be new. Earlier releases took the object for new, and asked only for that approval.
func (a approver) unbuiltParentOf(folder string, ref model.Reference) gate.Approval {
	for _, s := range a.gate.change.Scopes {
		o := s.Outcome(ref)
		if s.Folder != folder || o == nil || o.Action != apply.Create {
			continue
		}

		u := o.Head[0].Unit
		unbuilt := target.HiddenBy(u)
		if unbuilt == nil || slices.ContainsFunc(u.Inputs, a.fileChanged) {
			continue // the approval covers only the definition of the unit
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

// unitsBehind lists the units of the base that deliver the changes of an object and of what it
// uses. An entry is nil for a unit that only the head has.
func unitsBehind(change *pipeline.Change, folder string, ref model.Reference) []*target.Unit {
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
	for _, m := range o.Base {
		units = append(units, m.Unit)
	}
	for _, m := range o.Head {
		units = append(units, m.Unit.Peer)
	}
	return units
}

// repairAbove finds the approval of a repair that is all that changes in a unit of the base.
func (a approver) repairAbove(u *target.Unit) gate.Approval {
	change := a.gate.change
	if u == nil || changesByItself(change, u) {
		return gate.Approval{}
	}

	for _, repair := range change.Repairs {
		broken := repair.Unit
		if repair.Search != pipeline.Found || !render.IsWithin(u.Unit, broken.Unit) {
			continue
		}

		subject := gate.Unit{Kind: broken.Kind, Namespace: broken.Namespace, Name: broken.Name, Target: broken.Environment, Digest: baseApprovalDigest(broken)}
		if answer := a.Matcher.Unit(subject); answer.Reason != "" {
			return answer
		}
	}
	return gate.Approval{}
}

// changesByItself reports whether the files of a unit that is not repaired change. The approval of
// a unit above it covers only its definition.
func changesByItself(change *pipeline.Change, u *target.Unit) bool {
	for _, repair := range change.Repairs {
		if render.SameUnit(repair.Unit.Unit, u.Unit) {
			return false
		}
	}

	inputs := u.Inputs
	if u.Peer != nil {
		inputs = slices.Concat(inputs, u.Peer.Inputs)
	}
	for _, name := range inputs {
		if _, changed := change.Files[name]; changed {
			return true
		}
	}
	return false
}

// lackedByBoth reports whether a gap stands for a file that neither revision has, and that
// therefore holds nothing. It is false for a file that the change itself names by mistake.
func (f *gapFinder) lackedByBoth(u *target.Unit, gap render.Gap) bool {
	switch {
	case !render.LacksFile(u.Unit, gap):
		return false
	case slices.Contains(f.Units.Base, u):
		return true
	case u.Peer == nil:
		return false
	case u.Definition == nil:
		return false // without a controller, a script may generate the file before the build
	}
	return slices.ContainsFunc(u.Peer.Gaps, func(old render.Gap) bool { return old.Name == gap.Name })
}
