package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markOrphaningUnits marks the Kustomizations, Applications and other units whose removal from git is
// harmless, because all their objects stay in the cluster as they are. A Kustomization with prune: false
// is one. Such a removal can be judged even if the unit's objects cannot be rendered.
func (options Options) markOrphaningUnits(outcomes []*Outcome, base []*target.Unit) {
	for _, u := range base {
		if isRemoved := u.OtherSide == nil; isRemoved && hasController(u) {
			u.WhyObjectsStay = options.whyObjectsStay(u, outcomes)
		}
	}
}

// whyObjectsStay says why the objects of a removed unit stay, or returns "" if any may be deleted or changed.
func (options Options) whyObjectsStay(u *target.Unit, outcomes []*Outcome) string {
	removal := options.effectOfRemoval(u, objectWithoutOverrides())
	if removal.action != Keep && preservesResources(u) {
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

// preservesResources reports whether an ApplicationSet's Applications are deleted without their objects.
func preservesResources(u *target.Unit) bool {
	if !definedBy(u, manifest.ApplicationSet) || u.InputsChanged {
		return false
	}
	preserves := manifest.IsTrue(u.Definition.Find("spec", "syncPolicy", "preserveResourcesOnDeletion"))
	return preserves && !u.Definition.Mentions("resources-finalizer")
}

// keepsRunning reports whether a unit that left git may go on syncing, because its parent is not certain
// to prune its Flux or Argo CD object.
func (options Options) keepsRunning(u *target.Unit) bool {
	return hasController(u.ParentUnit) && options.effectOnDefinition(u).action != Delete
}

// affectsOrphans reports whether the outcome o may affect the objects that a removed unit leaves
// behind: it deletes a Namespace or CRD, or changes a source or values that the unit still reads.
func (options Options) affectsOrphans(o *Outcome, u *target.Unit) bool {
	if !o.Changes() {
		return false
	}
	if manifest.IsNamespace(o.GroupKind) || manifest.DefinesKinds(o.GroupKind) {
		return o.Action.mayDelete()
	}
	isStillRead := slices.Contains(u.LookedUpObjects, o.Reference) && options.keepsRunning(u)
	return isStillRead && changesOutputOfReader(o)
}

// changesOutputOfReader reports whether the change of a Flux source, ConfigMap or Secret may make the unit
// that reads it apply something else.
func changesOutputOfReader(o *Outcome) bool {
	switch {
	case o.Action == Keep: // it is not pruned either, but its file may be edited
		return !slices.EqualFunc(o.Desired, o.Old, manifest.Equal)
	case o.Action == Delete && o.Group == wellknown.FluxSourceGroup:
		return false // without its source, a unit applies nothing
	}
	return true
}
