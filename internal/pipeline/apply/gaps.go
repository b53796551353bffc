package apply

import (
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// An object that a unit's output lacks may only be in a part that could not be rendered.

// lostOutput reports whether a unit has a gap that its peer lacks.
func lostOutput(u *target.Unit) bool {
	for _, gap := range u.Gaps {
		sameReason := func(other render.Gap) bool { return other.Reason == gap.Reason }
		if gap.Cause != render.Latent && !slices.ContainsFunc(u.Peer.Gaps, sameReason) {
			return true
		}
	}
	return false
}

// mayHaveDelivered returns the unit of the base whose missing output may have the objects of a
// unit of the head, or nil.
func mayHaveDelivered(u *target.Unit) *target.Unit {
	if u.Peer != nil && lostOutput(u.Peer) {
		return u.Peer
	}

	unbuilt := target.HiddenBy(u)
	switch {
	case unbuilt == nil, unbuilt.Excluded:
		return nil
	case render.FailsToBuild(unbuilt.Unit) && !u.InputsChanged:
		return nil // only its parent is repaired, so its objects are new or as they were
	}
	return unbuilt
}

// unbuiltAbove returns the unit of the head that may still define a unit of the base, or nil.
func unbuiltAbove(was *target.Unit) *target.Unit {
	if was.Observed {
		return nil
	}
	return target.HiddenBy(was)
}

// stopsRendering reports whether a unit of the base has a new gap in the head.
func stopsRendering(was *target.Unit) bool { return was.Peer != nil && lostOutput(was.Peer) }

// lostComponent reports whether a unit lacks a kustomize component, and its peer lacks none.
func lostComponent(u *target.Unit) bool {
	if u.Peer == nil {
		return false
	}
	return slices.ContainsFunc(u.Gaps, omitsComponent) && !slices.ContainsFunc(u.Peer.Gaps, omitsComponent)
}

func omitsComponent(gap render.Gap) bool {
	return errors.Is(gap.Err, render.ErrComponentOmitted) && !gap.Excluded
}

func hasUnrenderedPart(u *target.Unit) bool {
	return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return gap.Extent == render.OnlyListed && !gap.Excluded })
}

// hidesName reports whether a unit delivers an object of a kind under a name
// that depends on a missing or encrypted value.
func hidesName(u *target.Unit, gk model.GroupKind) bool {
	names := func(field string) bool { return field == "metadata.name" || field == "metadata.namespace" }
	for _, o := range u.Objects {
		if o.GroupKind() != gk {
			continue
		}
		for _, p := range o.Placeholders {
			if p.Use >= model.Open && names(p.Field) {
				return true
			}
		}
		if slices.ContainsFunc(o.Opaque, func(field render.Opaque) bool { return names(field.Field) }) {
			return true
		}
	}
	return false
}
