package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markOrphaningUnits marks the removed units (such as Kustomizations) all of whose objects stay in the
// cluster unchanged.
func (options Options) markOrphaningUnits(outcomes []*Outcome, base []*target.Unit) {
	for _, u := range base {
		if u.OtherSide == nil && hasController(u) {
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
		return ""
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

// keepsRunning reports whether the definition of a removed unit stays in the cluster too.
func (options Options) keepsRunning(u *target.Unit) bool {
	return hasController(u.ParentUnit) && options.effectOnDefinition(u).action != Delete
}

// affectsOrphans reports whether the outcome o may affect the objects that a removed unit leaves
// behind: it deletes a Namespace or CRD, or changes a source or values that the unit still reads.
func (options Options) affectsOrphans(o *Outcome, u *target.Unit) bool {
	switch {
	case !o.Changes():
		return false
	case manifest.IsNamespace(o.GroupKind), manifest.DefinesKinds(o.GroupKind):
		return o.Action >= MayDelete
	case !slices.Contains(u.LookedUpObjects, o.Reference) || !options.keepsRunning(u):
		return false
	case o.Action == Keep:
		return !slices.EqualFunc(o.Desired, o.Old, manifest.Equal)
	}
	// Without its source, a unit applies nothing.
	return o.Group != wellknown.FluxSourceGroup || o.Action != Delete
}
