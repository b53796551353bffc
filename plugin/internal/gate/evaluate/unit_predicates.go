package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// isControllerManaged is true for a unit that an object such as a HelmRelease, Kustomization or Application
// defines. It is false for a chart or folder that was only found in the repository.
func isControllerManaged(u *target.Unit) bool { return u.Definition != nil }

// inBothRevisions is false for a unit that the change adds or removes.
func inBothRevisions(u *target.Unit) bool { return u.OtherSide != nil }

// baseVersionOf returns a unit of the head as it was before the change, or nil if it is added.
func baseVersionOf(head *target.Unit) *target.Unit { return head.OtherSide }

func isAddedUnit(head *target.Unit) bool { return !inBothRevisions(head) }

func isRemovedUnit(base *target.Unit) bool { return !inBothRevisions(base) }

// isVersionOf reports whether other is u, in the same revision or in the other.
func isVersionOf(other, u *target.Unit) bool { return other == u || other == u.OtherSide }

// leavesOutputUsable reports whether the gap leaves its unit with usable output, as a skipped template does.
func leavesOutputUsable(gap render.Gap) bool { return gap.Cause == render.MattersIfChanged }

func headAndBaseUnits(change *pipeline.Change) []*target.Unit {
	return slices.Concat(change.Units.Head, change.Units.Base)
}

// headVersionOf returns what a unit of the base becomes, or nil if it is removed.
func headVersionOf(base *target.Unit) *target.Unit { return base.OtherSide }

// mayBeSameTarget reports whether two keys may name the same management cluster.
func mayBeSameTarget(a, b target.Key) bool { return a.Contains(b) || b.Contains(a) }

func hasEqualGap(u *target.Unit, gap render.Gap) bool {
	return u != nil && slices.ContainsFunc(u.Gaps, gap.Equal)
}

// unitSet is a set of units.
type unitSet map[*target.Unit]bool
