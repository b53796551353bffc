package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markOrphaningUnits marks the Kustomizations, Applications and other units whose removal from git is
// harmless, because all their objects stay in the cluster as they are. A Kustomization with prune: false
// is one. Such a removal can be judged even if the unit's objects cannot be rendered.
func (options Options) markOrphaningUnits(outcomes []*Outcome, base []*target.Unit) {
	for _, u := range base {
		if u.OtherSide == nil && hasController(u) { // A unit without another side is removed.
			u.WhyObjectsStay = options.whyObjectsStay(u, outcomes)
		}
	}
}

// whyObjectsStay says why the objects of a removed unit stay, or returns "" if any may be deleted or changed.
func (options Options) whyObjectsStay(u *target.Unit, outcomes []*Outcome) string {
	// The real objects may be unknown, so ask what happens to one without annotations about pruning.
	removal := options.effectOfRemoval(u, objectWithoutOverrides())
	if removal.action != Keep && PreservesResources(u) {
		removal = effect{Keep, wording.Unstored(u.String() + " is removed, and has preserveResourcesOnDeletion")}
	}
	if removal.action != Keep {
		return ""
	}

	if u.InputsChanged && options.keepsRunning(u) {
		return "" // it will still apply the files that the change edits
	}
	for _, o := range outcomes {
		if options.affectsOrphans(o, u) {
			return ""
		}
	}
	return removal.why.String()
}

// PreservesResources reports whether an ApplicationSet's Applications are deleted without their objects.
func PreservesResources(u *target.Unit) bool {
	if !definedBy(u, manifest.ApplicationSet) {
		return false
	}
	if u.InputsChanged {
		return false // the change may also edit the files that the Applications apply
	}
	preserves := poolspec.IsTrue(u.Definition.Find("spec", "syncPolicy", "preserveResourcesOnDeletion"))
	mayAddFinalizer := u.Definition.Mentions("resources-finalizer") // with it, Argo CD deletes the objects anyway
	return preserves && !mayAddFinalizer && !keepsOldFinalizers(u)
}

func keepsOldFinalizers(set *target.Unit) bool {
	return appset.KeepsOldFinalizers(set.Definition.Find("spec", "syncPolicy", "applicationsSync").Text())
}

// keepsRunning reports whether a unit that left git may go on syncing, because its parent is not certain
// to prune its Flux or Argo CD object.
func (options Options) keepsRunning(u *target.Unit) bool {
	return hasController(u.ParentUnit) && options.effectOnDefinition(u).action != Delete
}

// affectsOrphans reports whether o, the effect of the change on one object, may reach the objects that a
// removed unit leaves behind: it deletes a Namespace or CRD, or changes a source or values that the unit
// still reads.
func (options Options) affectsOrphans(o *Outcome, u *target.Unit) bool {
	if !o.Changes() {
		return false
	}
	if manifest.IsDeletableNamespace(o.Reference) || manifest.DefinesKinds(o.GroupKind) {
		return o.Action.mayDelete()
	}
	isStillRead := slices.Contains(u.LookedUpObjects, o.Reference) && options.keepsRunning(u)
	return isStillRead && changesOutputOfReader(o)
}

// changesOutputOfReader reports whether the change of a Flux source, ConfigMap or Secret may make the unit
// that reads it apply something else.
func changesOutputOfReader(o *Outcome) bool {
	switch {
	case o.Action == Keep: // it stays in the cluster like the unit's objects, so only an edit matters
		return !slices.EqualFunc(o.Desired, o.Old, manifest.Equal)
	case o.Action == Delete && o.Group == wellknown.FluxSourceGroup:
		return false // without its source, a unit applies nothing
	}
	return true
}
