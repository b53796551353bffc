package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// If a commit moves a pool from ./old to ./new and changes spec.path to match, the Kustomization may still
// build ./old, miss the pool, and prune it. This file decides about the objects that are dropped in this way.

// actionOfOldDefinition returns what a unit does to an object if it syncs the new files too early.
func actionOfOldDefinition(baseUnit *target.Unit, o *model.Object) Action {
	if !baseUnit.DroppedByOldDefinition[o.Reference()] {
		return Unchanged
	}
	return effectOfPruning(baseUnit, o).action
}

// mayPruneEarly reports whether the old definition may prune an object that the change means to keep.
// For a removed unit, only certain pruning counts.
func mayPruneEarly(baseUnit *target.Unit, o *model.Object) bool {
	action := actionOfOldDefinition(baseUnit, o)
	if baseUnit.OtherSide == nil { // The change removes the unit.
		return action == Delete
	}
	return action.mayDelete()
}

func earlyPruneReason(baseUnit *target.Unit) wording.Reason {
	return maySyncEarly.With(baseUnit.String())
}

// MayBePrunedEarly reports whether an object that the head still delivers may be deleted only because
// its unit can sync with the old definition.
func MayBePrunedEarly(o *Outcome) bool {
	if o.Action != MayDelete || len(o.RenderedInHead) == 0 || len(o.RenderedInBase) == 0 {
		return false
	}
	return o.Why == earlyPruneReason(o.RenderedInBase[0].Unit)
}
