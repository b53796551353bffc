package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// decideRemoval decides about an object that the base renders and the head does not. That depends on the
// unit that applied it. For a pool of a Flux Kustomization:
//
//	the Kustomization stays, with prune: true     Delete
//	the Kustomization stays, with prune: false    Keep
//	it can no longer be rendered                  MayDelete: the pool may be in the missing part
//	it is removed too                             Delete if its parent prunes it, and it prunes the pool
func (options Options) decideRemoval(o *Outcome) {
	for _, rendered := range o.RenderedInBase {
		o.escalate(options.effectOfRemoval(rendered.Unit, o.Old[0]))
	}
	if o.Action == MayDelete { // a download of the missing part may settle it
		o.DeletionRemedy = remedyForNewGap(o.RenderedInBase[0].Unit)
		if o.Why == options.doubtAboutProtection(o.RenderedInBase[0].Unit, o.Old[0]) {
			o.DeletionRemedy = doubtfulProtectionRemedy(o)
		}
	}
	if o.Action == Keep {
		o.Desired = []*model.Object{o.keptManifest()}
	}
}

// keptManifest returns the state of an object that stays in the cluster. Its file may remain in git too, as
// when it is only taken out of `resources`. An unknown tool may apply that file now, so an edit of it
// counts, provided that the file alone gives the whole object.
func (o *Outcome) keptManifest() *model.Object {
	old, remaining := o.Old[0], o.UndeliveredManifest
	if remaining == nil {
		return copyOf(old)
	}

	hasVariables := len(remaining.Placeholders) > 0
	isBuiltFromOtherFiles := len(remaining.Sources) != len(old.Sources) // such as patches
	if hasVariables || isBuiltFromOtherFiles {
		return copyOf(old)
	}
	return remaining.Object
}

// MayPrune reports whether an object that baseUnit no longer renders may be deleted.
func MayPrune(baseUnit *target.Unit, o *model.Object) bool {
	return Options{}.effectOfRemoval(baseUnit, o).action.mayDelete()
}

// effectOfRemoval decides about an object that baseUnit no longer renders.
func (options Options) effectOfRemoval(baseUnit *target.Unit, o *model.Object) effect {
	result := options.effectOnceSynced(baseUnit, o)
	if result.action == Keep && mayPruneEarly(baseUnit, o) {
		// The unit may sync the new commit with its old spec, which still prunes.
		return effect{MayDelete, earlyPruneReason(baseUnit)}
	}
	if result.action == Keep {
		if doubt := options.doubtAboutProtection(baseUnit, o); !doubt.IsZero() {
			return effect{MayDelete, doubt}
		}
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
	baseIsRendered := !baseUnit.FromCluster
	switch {
	// If the head cannot be rendered in full, the object may only look removed.
	case stopsRendering(baseUnit) && isUntrackedCRD(baseUnit, o):
		return effect{Keep, wording.Unstored(headUnit.String() + " no longer renders, and Argo CD does not track a CRD")}
	case baseIsRendered && stopsRendering(baseUnit):
		return effect{MayDelete, unrenderedMayDropObject.With(headUnit.String())}

	case !hasController(baseUnit): // a plain folder or chart, without a Flux or Argo CD object
		return options.effectWithoutController()
	case unbuiltAncestor(baseUnit) != nil && baseUnit.LeadsToPools():
		// A unit with pools in or below it may only look removed, since one above it no longer renders.
		return effect{MayDelete, unrenderedMayDropChild.With(unbuiltAncestor(baseUnit).String(), baseUnit.String())}
	case headUnit == nil:
		return options.effectInRemovedUnit(baseUnit, o)
	case headUnit.Destination != baseUnit.Destination:
		return effect{MayDelete, destinationChanges.With(headUnit.String())}
	}
	return effectOfPruning(headUnit, o)
}

// isUntrackedCRD reports whether o is a CRD of an Application without a tracking label or annotation.
// Argo CD adds none to CRDs (reposerver/repository/repository.go), and prunes only what it tracks. That
// is no proof, as the label can be configured. So it spares only a CRD whose removal is itself uncertain.
func isUntrackedCRD(baseUnit *target.Unit, o *model.Object) bool {
	if o.GroupKind() != model.CRDKind || !definedBy(baseUnit, manifest.Application) {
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

// possibleException says what unknown fact may prevent a deletion, or returns no reason.
func (options Options) possibleException(baseUnit *target.Unit, o *model.Object) wording.Reason {
	headUnit := baseUnit.OtherSide
	switch {
	case options.KnownOnlyByName[o.Reference()]: // an inventory lists it, but its annotations are unknown
		return mayBeProtected
	case !baseUnit.FromCluster || headUnit == nil:
		return wording.Reason{}

	// A cluster has all objects under their real names, while rendering may miss some.
	case hidesName(headUnit, o.GroupKind()):
		return mayHaveHiddenName.With(o.Kind)
	case hasGapWithKnownKinds(headUnit): // an unrendered part that can hold only certain kinds, such as ConfigMaps
		return mayBeInUnrenderedPart
	}
	return wording.Reason{}
}
