package apply

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// SyncsOutdated reports whether a unit of the base can sync a revision before it gets its
// definition of that revision.
func SyncsOutdated(was *target.Unit) bool {
	switch was.Definition.GroupKind() {
	case manifest.Kustomization:
		return !Suspended(was) && !waitsForParent(was)
	case manifest.HelmRelease, manifest.Application, manifest.ApplicationSet:
		return !Suspended(was)
	}
	return false
}

// waitsForParent reports whether a Kustomization depends on the one that delivers it. Flux
// compares their revisions only if they have the same source.
func waitsForParent(u *target.Unit) bool {
	parent := u.Owner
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

func sourceOf(u *target.Unit) [3]string {
	ref := u.Definition.Find("spec", "sourceRef")
	return [3]string{ref.Find("kind").Text(), cmp.Or(ref.Find("namespace").Text(), u.Namespace), ref.Find("name").Text()}
}

// prunedOutdated is what a unit does to an object if it syncs the new files under its old definition.
func prunedOutdated(was *target.Unit, o *model.Object) Action {
	if !was.Dropped[o.Reference()] {
		return Unchanged
	}
	return prune(was, o).action
}

// mayPruneEarly reports whether the old definition may prune an object that the change means to keep.
// For a removed unit, only certain pruning counts.
func mayPruneEarly(was *target.Unit, o *model.Object) bool {
	action := prunedOutdated(was, o)
	if was.Peer == nil {
		return action == Delete
	}
	return action >= MayDelete
}

func outdatedSync(was *target.Unit) string {
	return was.String() + " can sync the new files before it gets its new definition, and would then prune it"
}
