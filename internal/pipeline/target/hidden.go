package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A unit that only one side has is new or removed only if its parent is built on the other side. Otherwise
// it is hidden there, and nothing is known of it. These follow from that state:
//
//   - --unrelated does not hold for the unbuilt unit if a hidden one shows pools.
//   - The objects of a hidden unit of the head may exist already, and those of the base may stay.
//   - The unbuilt unit fails the gate in place of the hidden ones.

// HiddenBy returns the unbuilt unit of the other side that may define a unit, or nil.
func HiddenBy(u *Unit) *Unit { return u.hiddenBy }

// Counterpart is the same unit on the other side. A root unit that delivers itself is only a folder of the
// layout where it is not built, so those two are counterparts as well.
func Counterpart(u *Unit) *Unit {
	if u.OtherSide != nil {
		return u.OtherSide
	}
	return u.counterpart
}

// findHidden marks the units of one side. Parents come before their children.
func findHidden(units, others []*Unit) {
	folders := lists.Filter(others, func(u *Unit) bool { return u.Definition == nil && u.IsUnbuilt() })

	for _, u := range DeliveredUnits(units) {
		if u.OtherSide != nil || u.Definition == nil {
			continue
		}

		u.hiddenBy = unbuiltParent(u)
		if u.hiddenBy == nil {
			u.hideByFolder(folders)
		}
		if u.hiddenBy != nil && u.ShowsPools() {
			u.hiddenBy.RefuteByChild()
		}
	}
}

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

// isUnbuiltOnOneSide is false for a source that both sides lack: what the others define can be compared.
func isUnbuiltOnOneSide(u *Unit) bool {
	for _, gap := range u.Gaps {
		sameReason := func(other render.Gap) bool { return other.Reason == gap.Reason }
		if gap.StopsBuild() && !slices.ContainsFunc(u.OtherSide.Gaps, sameReason) {
			return true
		}
	}
	return false
}

func (u *Unit) hideByFolder(folders []*Unit) {
	for _, folder := range folders {
		if folder.OtherSide == nil && folder.HidesDefinition(u.Unit) {
			u.hiddenBy = folder
			u.counterpart = folder
			folder.counterpart = u
			return
		}
	}
}

// DropsChild reports whether the files of an unbuilt unit define a child with pools that the other side lacks.
func DropsChild(u *Unit) bool {
	var kept []render.ID
	if other := Counterpart(u); other != nil {
		kept = append(kept, other.ID)
		kept = append(kept, other.LostChildren()...)
		kept = append(kept, lists.Map(other.Children, func(child *Unit) render.ID { return child.ID })...)
	}

	for _, id := range u.LostChildren() {
		// A build may set the namespace.
		if !slices.ContainsFunc(kept, func(other render.ID) bool { return other.Kind == id.Kind && other.Name == id.Name }) {
			return true
		}
	}
	return false
}
