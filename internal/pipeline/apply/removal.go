package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// decideRemoval decides about an object that only the base delivers.
func (options Options) decideRemoval(o *Outcome) {
	for _, m := range o.RenderedInBase {
		o.escalate(options.effectOfRemoval(m.Unit, o.Old[0]))
	}
	if o.Action == MayDelete {
		o.DeletionRemedy = remedyForNewGap(o.RenderedInBase[0].Unit)
	}
	if o.Action == Keep {
		o.Desired = []*model.Object{o.keptManifest()}
	}
}

// keptManifest returns the state of an object that stays in the cluster. If its file remains and needs
// no rendering, an unknown tool may apply it now, so an edit of that file counts.
func (o *Outcome) keptManifest() *model.Object {
	old := o.Old[0]
	if o.UndeliveredManifest == nil {
		return copyOf(old)
	}

	needsRendering := len(o.UndeliveredManifest.Placeholders) > 0 || len(o.UndeliveredManifest.Sources) != len(old.Sources)
	if needsRendering {
		return copyOf(old)
	}
	return o.UndeliveredManifest.Object
}

// effectOfRemoval decides about an object that a unit (such as a Kustomization) delivered in the base
// and no longer delivers.
func (options Options) effectOfRemoval(baseUnit *target.Unit, o *model.Object) effect {
	result := options.effectOnceSynced(baseUnit, o)
	if result.action == Keep && mayPruneEarly(baseUnit, o) {
		return effect{MayDelete, earlyPruneReason(baseUnit)}
	}
	if result.action != Delete {
		return result
	}

	if exception := options.possibleException(baseUnit, o); !exception.IsZero() {
		return effect{MayDelete, deletedUnless.With(result.why, exception)}
	}
	return result
}

// effectOnceSynced is the effect on the object once every unit has its new definition.
func (options Options) effectOnceSynced(baseUnit *target.Unit, o *model.Object) effect {
	headUnit := baseUnit.OtherSide
	switch {
	case stopsRendering(baseUnit) && isUntrackedCRD(baseUnit, o):
		return effect{Keep, wording.Unstored(headUnit.String() + " no longer renders, and Argo CD does not track a CRD")}
	case !baseUnit.FromCluster && stopsRendering(baseUnit):
		return effect{MayDelete, unrenderedMayDropObject.With(headUnit.String())}
	case !hasController(baseUnit):
		return options.effectWithoutController()
	case unbuiltAncestor(baseUnit) != nil && baseUnit.LeadsToPools():
		return effect{MayDelete, unrenderedMayDropChild.With(unbuiltAncestor(baseUnit).String(), baseUnit.String())}
	case headUnit == nil:
		return options.effectInRemovedUnit(baseUnit, o)
	case headUnit.Destination != baseUnit.Destination:
		return effect{MayDelete, destinationChanges.With(headUnit.String())}
	}
	return effectOfPruning(headUnit, o)
}

// isUntrackedCRD reports whether o is a CRD of an Application without a tracking label or annotation.
// Argo CD adds none to CRDs (reposerver/repository/repository.go). Its label can be configured, so a
// CRD that is seen to leave the output still counts as pruned.
func isUntrackedCRD(baseUnit *target.Unit, o *model.Object) bool {
	if o.GroupKind() != manifest.CRD || !definedBy(baseUnit, manifest.Application) {
		return false
	}
	return !inventory.MayBeTracked(o)
}

func (options Options) effectWithoutController() effect {
	if options.ActionWithoutController == Delete {
		return effect{Delete, removedWithPruneFlag}
	}
	return effect{options.ActionWithoutController, removedWithoutController}
}

// effectInRemovedUnit decides about an object whose unit has left the repository. It is deleted if the
// unit's definition is deleted from the cluster, and that deletion cascades.
func (options Options) effectInRemovedUnit(baseUnit *target.Unit, o *model.Object) effect {
	unit := baseUnit.String()
	onDefinition := options.effectOnDefinition(baseUnit)
	if onDefinition.action == Keep {
		if baseUnit.InputsChanged && mayPruneAutomatically(baseUnit) {
			return effect{MayDelete, removedUnitStillPrunes.With(unit)}
		}
		return effect{Keep, wording.Unstored(unit + " stays in the cluster: " + onDefinition.why.String())}
	}

	optsOut := fluxKeeps(o) || helmKeeps(o)
	switch {
	case options.KnownOnlyByName[baseUnit.Definition.Reference()] && !optsOut:
		return effect{MayDelete, removedWithUnknownSettings.With(unit)}
	case !isDeletedWithUnit(baseUnit, o):
		return effect{Keep, wording.Unstored(unit + " is removed without its objects")}
	case protectionOf(baseUnit, o, "Delete") == maybeProtected:
		return effect{MayDelete, removedWithCaveat.With(unit, argoCDVersionAdvice("Delete"))}
	case onDefinition.action == MayDelete && !onDefinition.why.IsZero():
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
	case unbuiltAncestor(baseUnit) != nil, options.removalIsUncertain(baseUnit):
		return effect{action: MayDelete}
	}
	return effect{action: Delete}
}

// removalIsUncertain reports whether a definition without a controller may only seem to be removed.
func (options Options) removalIsUncertain(baseUnit *target.Unit) bool {
	switch {
	case options.ActionWithoutController == Absent:
		return true // the input may be partial
	case baseUnit.ParentUnit == nil:
		return false
	}
	return baseUnit.ParentUnit.NotApplied || stopsRendering(baseUnit.ParentUnit)
}

// possibleException says what unknown fact may prevent a deletion, or returns no reason.
func (options Options) possibleException(baseUnit *target.Unit, o *model.Object) wording.Reason {
	switch {
	case options.KnownOnlyByName[o.Reference()]:
		return mayBeProtected
	case !baseUnit.FromCluster || baseUnit.OtherSide == nil:
		return wording.Reason{}
	case hidesName(baseUnit.OtherSide, o.GroupKind()):
		return mayHaveHiddenName.With(o.Kind)
	case hasUnrenderedPart(baseUnit.OtherSide):
		return mayBeInUnrenderedPart
	}
	return wording.Reason{}
}
