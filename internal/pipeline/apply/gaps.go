package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// An object that is missing from a unit's output may be in a gap, a part that could not be rendered. A
// gap with the cause MattersIfChanged omits no object, and one that is OnlyListed can contain only some
// known kinds.

func hasGapOnlyOnThisSide(u *target.Unit) bool {
	for _, gap := range u.Gaps {
		sameReason := func(other render.Gap) bool { return other.Reason == gap.Reason }
		if gap.Cause != render.MattersIfChanged && !slices.ContainsFunc(u.OtherSide.Gaps, sameReason) {
			return true
		}
	}
	return false
}

// unbuiltBaseUnit returns the unit that could not be rendered in the base and may already have
// delivered the objects of the head unit u, or nil.
func unbuiltBaseUnit(u *target.Unit) *target.Unit {
	if u.OtherSide != nil && hasGapOnlyOnThisSide(u.OtherSide) {
		return u.OtherSide
	}

	unbuilt := target.HiddenBy(u)
	switch {
	case unbuilt == nil, unbuilt.Excluded:
		return nil
	case unbuilt.FailsToBuild() && !u.InputsChanged:
		return nil // only its parent is repaired, so its objects are new or unchanged
	}
	return unbuilt
}

// unbuiltAncestor returns the unrendered unit of the head that may still define a unit of the base, or nil.
func unbuiltAncestor(baseUnit *target.Unit) *target.Unit {
	if baseUnit.FromCluster {
		return nil
	}
	return target.HiddenBy(baseUnit)
}

// stopsRendering reports whether a unit of the base has a new gap in the head.
func stopsRendering(baseUnit *target.Unit) bool {
	return baseUnit.OtherSide != nil && hasGapOnlyOnThisSide(baseUnit.OtherSide)
}

// remedyForNewGap says how to find out whether a unit of the base still delivers an object, if the
// head has a new remote part that may hold it. Otherwise it returns "".
func remedyForNewGap(baseUnit *target.Unit) string {
	if baseUnit.FromCluster || !stopsRendering(baseUnit) {
		return ""
	}

	for _, gap := range baseUnit.OtherSide.Gaps {
		switch {
		case !gap.Kind.IsDownloadableEntry():
			continue
		case gap.Excluded:
			return "download the remote part of " + baseUnit.String() + ": remove it from --unrelated or from the setting unrelated, and run with --fetch or --source"
		default:
			return "download the remote part of " + baseUnit.String() + " with --fetch, or give a local copy with --source"
		}
	}
	return ""
}

// lostComponent reports whether a unit lacks a kustomize component only on this side of the change.
func lostComponent(u *target.Unit) bool {
	if u.OtherSide == nil {
		return false
	}
	return slices.ContainsFunc(u.Gaps, omitsComponent) && !slices.ContainsFunc(u.OtherSide.Gaps, omitsComponent)
}

func omitsComponent(gap render.Gap) bool {
	return gap.Kind.IsComponent() && !gap.Excluded
}

func hasUnrenderedPart(u *target.Unit) bool {
	return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return gap.Extent == render.OnlyListed && !gap.Excluded })
}

// hidesName reports whether a unit delivers an object of a kind under a name
// that depends on a missing or encrypted value.
func hidesName(u *target.Unit, gk model.GroupKind) bool {
	isNameField := func(field string) bool { return field == "metadata.name" || field == "metadata.namespace" }
	for _, o := range u.Objects {
		if o.GroupKind() != gk {
			continue
		}
		for _, p := range o.Placeholders {
			if p.Use >= model.Unsubstituted && isNameField(p.Field) {
				return true
			}
		}
		if slices.ContainsFunc(o.Opaque, func(field render.Opaque) bool { return isNameField(field.Field) }) {
			return true
		}
	}
	return false
}
