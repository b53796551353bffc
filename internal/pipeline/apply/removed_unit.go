package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// effectInRemovedUnit decides about an object whose whole Kustomization, HelmRelease or Application has
// left the repository. It is deleted only if both of these happen:
//
//  1. That Flux or Argo CD object, the unit's definition, is deleted from the cluster.
//  2. Its controller then deletes what it applied, as for an Application with the resources finalizer.
func (options Options) effectInRemovedUnit(baseUnit *target.Unit, o *model.Object) effect {
	unit := baseUnit.String()
	onDefinition := options.effectOnDefinition(baseUnit)
	if onDefinition.action == Keep {
		// It goes on syncing, and the change may have removed the object from its files.
		if baseUnit.InputsChanged && mayPruneAutomatically(baseUnit) {
			return effect{MayDelete, removedUnitStillPrunes.With(unit)}
		}
		return effect{Keep, wording.Unstored(unit + " stays in the cluster: " + onDefinition.why.String())}
	}

	optsOut := fluxKeeps(o) || helmKeeps(o)
	dumpLacksDefinition := options.KnownOnlyByName[baseUnit.Definition.Reference()]
	parentMayPruneDefinition := onDefinition.action == MayDelete && !onDefinition.why.IsZero()
	switch {
	case dumpLacksDefinition && !optsOut:
		return effect{MayDelete, removedWithUnknownSettings.With(unit)}
	case !isDeletedWithUnit(baseUnit, o):
		return effect{Keep, wording.Unstored(unit + " is removed without its objects")}
	case protectionOf(baseUnit, o, "Delete") == maybeProtected:
		// The Application has the sync option Delete=false, which only newer versions of Argo CD honour there.
		return effect{MayDelete, removedWithCaveat.With(unit, argoCDVersionAdvice("Delete"))}
	case parentMayPruneDefinition:
		return effect{MayDelete, mayBeRemovedWithObjects.With(unit, onDefinition.why)}
	}
	return effect{onDefinition.action, removedWithObjects.With(unit)}
}

// effectOnDefinition decides about the Kustomization, HelmRelease or Application of a removed unit. If
// a controller delivered it, it is pruned like any object. If not, whoever removes it from the
// repository is assumed to delete it, and the effect has no reason.
func (options Options) effectOnDefinition(baseUnit *target.Unit) effect {
	switch {
	case hasController(baseUnit.ParentUnit):
		return options.effectOfRemoval(baseUnit.ParentUnit, baseUnit.Definition.Object)
	case unbuiltAncestor(baseUnit) != nil: // A unit above it fails to render, and may still define it.
		return effect{action: MayDelete}
	case options.removalIsUncertain(baseUnit):
		return effect{action: MayDelete}
	}
	return effect{action: Delete}
}

// removalIsUncertain reports whether a definition without a controller may only seem to be removed.
func (options Options) removalIsUncertain(baseUnit *target.Unit) bool {
	switch {
	case options.ActionWithoutController == Absent:
		return true // The input may be only a part of what is delivered, so absence proves no removal.
	case baseUnit.ParentUnit == nil:
		return false
	}
	// The folder with the definition was not applied, or the head cannot build it.
	return baseUnit.ParentUnit.NotApplied || stopsRendering(baseUnit.ParentUnit)
}
