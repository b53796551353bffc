package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// findStaying marks the removed units whose objects stay as they are, whatever those are.
func (options Options) findStaying(outcomes []*Outcome, base []*target.Unit) {
	for _, u := range base {
		if u.Peer == nil && hasController(u) {
			u.Stays = options.whyObjectsStay(u, outcomes)
		}
	}
}

// whyObjectsStay is "" if any object of a removed unit may be deleted or changed.
func (options Options) whyObjectsStay(u *target.Unit, outcomes []*Outcome) string {
	f := options.fateOf(u, anyObject())
	if f.action != Keep && preservesResources(u) {
		f = fate{Keep, u.String() + " is removed, and has preserveResourcesOnDeletion"}
	}
	if f.action != Keep {
		return ""
	}

	if u.InputsChanged && options.keepsRunning(u) {
		return ""
	}
	for _, o := range outcomes {
		if options.disturbs(o, u) {
			return ""
		}
	}
	return f.why
}

// preservesResources reports whether a set's Applications are deleted without their objects.
func preservesResources(u *target.Unit) bool {
	if !definedBy(u, manifest.ApplicationSet) || u.InputsChanged {
		return false
	}
	preserves := manifest.True(u.Definition.Find("spec", "syncPolicy", "preserveResourcesOnDeletion"))
	return preserves && !u.Definition.Mentions("resources-finalizer")
}

// keepsRunning reports whether the definition of a removed unit stays in the cluster too.
func (options Options) keepsRunning(u *target.Unit) bool {
	return hasController(u.Owner) && options.fateOfDefinition(u).action != Delete
}

// disturbs reports whether a change may reach the objects that a removed unit leaves behind:
// it deletes a Namespace or CRD, or changes a source or values that the unit still reads.
func (options Options) disturbs(o *Outcome, u *target.Unit) bool {
	switch {
	case !o.Changes():
		return false
	case manifest.IsNamespace(o.GroupKind), manifest.DefinesKinds(o.GroupKind):
		return o.Action >= MayDelete
	case !slices.Contains(u.Reads, o.Reference) || !options.keepsRunning(u):
		return false
	case o.Action == Keep:
		return !slices.EqualFunc(o.Desired, o.Old, manifest.Equal)
	}
	// Without its source, a unit applies nothing.
	return o.Group != manifest.FluxSource || o.Action != Delete
}
