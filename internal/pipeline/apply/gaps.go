package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// An object that only one revision renders is not always new or deleted. Suppose that a change moves a
// pool into a remote kustomize base, which is not downloaded. The output of its Kustomization then lacks
// the pool, and has a gap in place of that base. This file finds the gaps that may explain such a
// difference. In it, u.OtherSide is the same Kustomization, or other unit, in the other revision.

// unbuiltBaseUnit explains why an object that seems new may exist already. It returns the object's unit, or
// one above that, if it could not be rendered in the base. Otherwise it returns nil.
func unbuiltBaseUnit(headUnit *target.Unit) *target.Unit {
	if baseUnit := headUnit.OtherSide; baseUnit != nil && baseUnit.RendersLessThanOtherSide() {
		return baseUnit
	}

	ancestor := target.UnbuiltParentInOtherRevision(headUnit) // It was not rendered in the base, and may define headUnit there.
	switch {
	case ancestor == nil:
		return nil
	case ancestor.Excluded:
		return nil // the user left it out with --ignore or --unrelated
	case ancestor.FailsToBuild() && !headUnit.InputsChanged:
		// The ancestor was broken for Flux or Argo CD too, and the change only repairs it. If the object
		// exists from before the failure, this change does not edit it.
		return nil
	}
	return ancestor
}

// unbuiltAncestor explains why a unit that seems removed may remain. It returns the unit above it that
// cannot be rendered in the head, or nil.
func unbuiltAncestor(baseUnit *target.Unit) *target.Unit {
	if baseUnit.FromCluster {
		return nil // it was read from a cluster, so there are no two renderings to compare
	}
	return target.UnbuiltParentInOtherRevision(baseUnit)
}

// stopsRendering reports whether a unit of the base has a new gap in the head.
func stopsRendering(baseUnit *target.Unit) bool {
	return baseUnit.OtherSide != nil && baseUnit.OtherSide.RendersLessThanOtherSide()
}

// remedyForNewGap says how to find out whether a unit of the base still delivers an object, if the
// head has a new remote part that may hold it. Otherwise it returns "".
func remedyForNewGap(baseUnit *target.Unit) string {
	if baseUnit.FromCluster {
		return "" // it was never rendered, so every gap of the head would look new
	}
	if !stopsRendering(baseUnit) {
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

// hasGapWithKnownKinds reports whether a part is missing that can contain only certain objects, such as
// ConfigMaps or Namespaces.
func hasGapWithKnownKinds(u *target.Unit) bool {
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
			if render.LacksValue(p) && isNameField(p.Field) {
				return true
			}
		}
		if slices.ContainsFunc(o.Opaque, func(field render.Opaque) bool { return isNameField(field.Field) }) {
			return true
		}
	}
	return false
}
