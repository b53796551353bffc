package target

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Suppose that the Kustomization root applies the Kustomization child, and that a change breaks the build of
// root. The head then lacks child, but not because it was removed: it is hidden by root, and its objects may
// well stay. Likewise, a change that repairs root does not make child new.
//
// So a unit without an OtherSide is new or removed only if its parent builds in the other revision.

// UnbuiltParentInOtherRevision returns the unit of the other revision that does not build, and may
// define u there, or nil.
func UnbuiltParentInOtherRevision(u *Unit) *Unit { return u.hiddenBy }

// Counterpart is the same unit in the other revision. Unlike OtherSide, it also covers a Kustomization such
// as flux-system, which applies the folder with its own manifest. In a revision where that folder does not
// build, only the plain folder is found, so the two are counterparts.
func Counterpart(u *Unit) *Unit {
	return cmp.Or(u.OtherSide, u.counterpart)
}

// findHidden marks the units of one side. Parents come before their children.
func findHidden(units, others []*Unit) {
	unbuiltFolders := lists.Filter(others, func(u *Unit) bool { return u.Definition == nil && u.IsUnbuilt() })

	for _, u := range DeliveredUnits(units) {
		if u.OtherSide != nil || u.Definition == nil {
			continue
		}

		u.hiddenBy = unbuiltParent(u)
		if u.hiddenBy == nil {
			u.hideByFolder(unbuiltFolders)
		}
		// If the user claimed with --unrelated that the parent has no pools, this child disproves it.
		if u.hiddenBy != nil && u.ShowsPools() {
			u.hiddenBy.RefuteByChild()
		}
	}
}

// unbuiltParent returns the nearest ancestor of u that the other revision has, if it does not build there.
func unbuiltParent(u *Unit) *Unit {
	switch parent := u.ParentUnit; {
	case parent == nil:
		return nil
	case parent.OtherSide == nil:
		return parent.hiddenBy
	case isUnbuiltOnOneSide(parent.OtherSide):
		return parent.OtherSide
	}
	return nil
}

// isUnbuiltOnOneSide reports whether a part of u does not build, for a reason that the other revision does not
// have. A source that both revisions lack cannot explain a child that only one of them has.
func isUnbuiltOnOneSide(u *Unit) bool {
	for _, gap := range u.Gaps {
		sameReason := func(other render.Gap) bool { return other.Reason == gap.Reason }
		if gap.StopsBuild() && !slices.ContainsFunc(u.OtherSide.Gaps, sameReason) {
			return true
		}
	}
	return false
}

// hideByFolder links u with the plain folder that would define it in the other revision, if that built.
func (u *Unit) hideByFolder(unbuiltFolders []*Unit) {
	for _, folder := range unbuiltFolders {
		if folder.OtherSide == nil && folder.HidesDefinition(u.Unit) {
			u.hiddenBy = folder
			u.counterpart = folder
			folder.counterpart = u
			return
		}
	}
}

// DropsChild reports whether a unit that does not build has a child with pools that the other revision
// lacks. Without a build, the children are read straight from the unit's files, as its LostChildren.
func DropsChild(u *Unit) bool {
	var inOtherRevision []render.ID
	if other := Counterpart(u); other != nil {
		inOtherRevision = append(inOtherRevision, other.ID)
		inOtherRevision = append(inOtherRevision, other.LostChildren()...)
		inOtherRevision = append(inOtherRevision, lists.Map(other.Children, func(child *Unit) render.ID { return child.ID })...)
	}

	for _, id := range u.LostChildren() {
		// A build may set the namespace.
		if !slices.ContainsFunc(inOtherRevision, func(other render.ID) bool { return other.Kind == id.Kind && other.Name == id.Name }) {
			return true
		}
	}
	return false
}
