package apply

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// MaySyncWithOldDefinition reports whether a Kustomization, HelmRelease or Application can sync the files
// of a new commit before its own spec is updated to that commit.
//
// Suppose that a commit moves a pool from ./old to ./new, and changes spec.path to match. If the
// Kustomization syncs before its parent does, it still builds ./old, misses the pool, and prunes it.
func MaySyncWithOldDefinition(baseUnit *target.Unit) bool {
	switch baseUnit.Definition.GroupKind() {
	case manifest.Kustomization:
		return !IsSuspended(baseUnit) && !waitsForParent(baseUnit)
	case manifest.HelmRelease, manifest.Application, manifest.ApplicationSet:
		return !IsSuspended(baseUnit)
	}
	return false
}

// UpgradesWithOldValues reports whether a HelmRelease or Application of the base applies a new chart by
// itself, and so may do that before its values are updated.
func UpgradesWithOldValues(baseUnit *target.Unit) bool {
	isAutomated := definedBy(baseUnit, manifest.HelmRelease) || definedBy(baseUnit, manifest.Application) && !syncsManually(baseUnit)
	return isAutomated && !IsSuspended(baseUnit)
}

// waitsForParent reports whether a Kustomization depends on the one that delivers it. Flux
// compares their revisions only if they have the same source.
func waitsForParent(u *target.Unit) bool {
	parent := u.ParentUnit
	if parent == nil || parent.Kind != manifest.Kustomization.Kind {
		return false
	}
	if sourceOf(parent) != sourceOf(u) {
		return false
	}

	for _, entry := range u.Definition.Find("spec", "dependsOn").Items() {
		namespace := cmp.Or(entry.Find("namespace").Text(), u.Namespace)
		namesParent := entry.Find("name").Text() == parent.Name && namespace == parent.Namespace
		if namesParent && !entry.Find("readyExpr").Exists() {
			return true
		}
	}
	return false
}

type sourceRef struct{ kind, namespace, name string }

func sourceOf(u *target.Unit) sourceRef {
	ref := u.Definition.Find("spec", "sourceRef")
	return sourceRef{kind: ref.Find("kind").Text(), namespace: cmp.Or(ref.Find("namespace").Text(), u.Namespace), name: ref.Find("name").Text()}
}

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
	if isRemoved := baseUnit.OtherSide == nil; isRemoved {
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
