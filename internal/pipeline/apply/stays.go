package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// findStaying marks the removed units whose objects stay as they are, whatever those are.
func (options Options) findStaying(outcomes []*Outcome, base []*target.Unit) {
	for _, u := range base {
		if u.Peer != nil || u.Definition == nil {
			continue
		}
		action, why := options.fate(u, new(checks.Object))
		if action != Keep && preservesResources(u) {
			action, why = Keep, u.String()+" is removed, and has preserveResourcesOnDeletion"
		}
		if action != Keep || u.InputsChanged && options.keepsRunning(u) {
			continue
		}
		if !slices.ContainsFunc(outcomes, func(o *Outcome) bool { return options.disturbs(o, u) }) {
			u.Stays = why
		}
	}
}

// preservesResources reports whether a set's Applications are deleted without their objects.
func preservesResources(u *target.Unit) bool {
	spec := u.Definition.Find("spec")
	return u.Definition.GroupKind() == manifest.ApplicationSet &&
		manifest.True(spec.Find("syncPolicy", "preserveResourcesOnDeletion")) &&
		!u.Definition.Mentions("resources-finalizer") &&
		!u.InputsChanged
}

// keepsRunning reports whether the definition of a removed unit stays in the cluster too.
func (options Options) keepsRunning(u *target.Unit) bool {
	if u.Owner == nil || u.Owner.Definition == nil {
		return false
	}
	action, _ := options.fate(u.Owner, u.Definition.Object)
	return action != Delete
}

// disturbs reports whether a change may reach the objects that a removed unit leaves behind:
// it deletes a Namespace or CRD, or changes a source or values that the unit still reads.
func (options Options) disturbs(o *Outcome, u *target.Unit) bool {
	switch {
	case !o.Changes():
		return false
	case manifest.IsNamespace(o.GroupKind), o.GroupKind == manifest.CRD:
		return o.Action >= MayDelete
	case !slices.Contains(u.Reads, o.Reference) || !options.keepsRunning(u):
		return false
	case o.Action == Keep:
		return !slices.EqualFunc(o.Desired, o.Old, manifest.Equal)
	}
	// Without its source, a unit applies nothing.
	return o.Group != manifest.FluxSource || o.Action != Delete
}
