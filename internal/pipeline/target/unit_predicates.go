package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// IsControllerManaged reports whether an object such as a HelmRelease, Kustomization or Application defines the
// unit. It is false for a chart or folder that was only found in the repository.
func (u *Unit) IsControllerManaged() bool { return u.Definition != nil }

// InBothRevisions reports whether the change neither adds nor removes the unit.
func (u *Unit) InBothRevisions() bool { return u.OtherSide != nil }

// IsAdded reports whether a unit of the head is missing from the base.
func (u *Unit) IsAdded() bool { return !u.InBothRevisions() }

// IsRemoved reports whether a unit of the base is missing from the head.
func (u *Unit) IsRemoved() bool { return !u.InBothRevisions() }

// BaseVersion returns a unit of the head as it was before the change, or nil if it is added.
func (u *Unit) BaseVersion() *Unit { return u.OtherSide }

// HeadVersion returns what a unit of the base becomes, or nil if it is removed.
func (u *Unit) HeadVersion() *Unit { return u.OtherSide }

// IsVersionOf reports whether u is other, in the same revision or in the other one.
func (u *Unit) IsVersionOf(other *Unit) bool { return u == other || u == other.OtherSide }

// HasEqualGap reports whether the unit, which may be nil, has a gap that equals this one.
func (u *Unit) HasEqualGap(gap render.Gap) bool {
	return u != nil && slices.ContainsFunc(u.Gaps, gap.Equal)
}

// RendersLessThanOtherSide reports whether the unit's output lacks a part for a reason that does not apply in the
// other revision.
func (u *Unit) RendersLessThanOtherSide() bool {
	return u.InBothRevisions() && slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool {
		hasSameReason := func(other render.Gap) bool { return other.Reason == gap.Reason }
		return !gap.LeavesOutputUsable() && !slices.ContainsFunc(u.OtherSide.Gaps, hasSameReason)
	})
}

// HeadAndBase returns the units of the head, followed by those of the base.
func (c *Comparison) HeadAndBase() []*Unit { return slices.Concat(c.Head, c.Base) }

// MayBeSame reports whether two keys may name the same management cluster.
func (k Key) MayBeSame(other Key) bool { return k.Contains(other) || other.Contains(k) }

// UnitSet is a set of units.
type UnitSet map[*Unit]bool
