package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// KeepAdvice says how to make a change without deleting these objects.
func KeepAdvice(exposed ...*Outcome) string {
	var steps []string
	var annotated []*Outcome
	var editedSets []string
	for _, same := range lists.GroupBy(lists.Map(exposed, objectToProtect), safeguardOf) {
		switch s := safeguardOf(same[0]); {
		case s.edit != "":
			steps = append(steps, s.edit)
			if s.editedSet != "" {
				editedSets = append(editedSets, s.editedSet)
			}
		case s.annotation != "":
			names := lists.SortedUnique(lists.Map(same, func(o *Outcome) string { return o.Kind + " " + o.Name }))
			steps = append(steps, "protect "+strings.Join(names, ", ")+" from pruning with the annotation `"+s.annotation+"`")
			annotated = append(annotated, same...)
		}
	}
	if len(steps) == 0 {
		return "to keep the machines, revert the change"
	}
	advice := "first " + strings.Join(steps, ", and ") + "; make this change once that has synced"
	// A forgotten protection would also keep a pool that is removed later. An object that leaves git needs its
	// annotation for good.
	leavesGit := func(o *Outcome) bool { return len(o.RenderedInHead) == 0 }
	const lastStep = "; when the change has synced too, remove the protection"
	switch {
	case len(annotated) > 0 && !slices.ContainsFunc(annotated, leavesGit):
		return "to keep the machines, use three commits (" + advice + lastStep + ")"
	case len(editedSets) > 0:
		return "to keep the machines, use three commits (" + advice + lastStep + " from " + strings.Join(editedSets, ", ") + ")"
	}
	return "to keep the machines, use two commits (" + advice + ")"
}

// objectToProtect returns the HelmRelease of a pool, if that moves. With only the pool protected, the release could
// still be uninstalled, and lose its other objects.
func objectToProtect(o *Outcome) *Outcome {
	if definition := o.deletedDefinition; definition != nil && safeguardOf(definition) != (safeguard{}) {
		return definition
	}
	return o
}

// safeguard is what must reach the cluster ahead of a change, so that the change does not delete an object. It has
// an annotation or an edit, or neither if no setting is known to help.
type safeguard struct {
	// annotation protects the object that has it, as in "helm.sh/resource-policy: keep".
	annotation string
	// edit is an instruction that protects all objects of a unit.
	edit string
	// editedSet names the ApplicationSet that the edit is for, if any. The edit protects all of its Applications.
	editedSet string
}

// safeguardOf depends on what deletes the object. Switching pruning off does not keep the objects of a removed
// Application, for example, because its finalizer deletes them.
func safeguardOf(o *Outcome) safeguard {
	if len(o.RenderedInBase) == 0 {
		return safeguard{}
	}
	u := o.RenderedInBase[0].Unit
	switch {
	case stopsRendering(u), unbuiltAncestor(u) != nil: // The object may only look removed.
		return safeguard{}
	case u.OtherSide != nil && u.OtherSide.Destination != u.Destination:
		return safeguard{}
	case o.Why == removedUnitStillPrunes.With(u.String()):
		if definedBy(u.ParentUnit, manifest.FluxInstance) { // The operator writes that Kustomization.
			return safeguard{}
		}
		return safeguard{edit: "switch pruning off in " + u.String()}
	case definedBy(u, manifest.Kustomization):
		return safeguard{annotation: manifest.Kustomization.Group + "/prune: disabled"}
	case definedBy(u, manifest.HelmRelease), u.Bundle != "":
		return safeguard{annotation: helmResourcePolicy + ": keep"}
	case !definedBy(u, manifest.Application):
		return safeguard{}
	case !isDeletedByFinalizer(o, u):
		return safeguard{annotation: wellknown.ArgoSyncOptionsAnnotation + ": Prune=false"}
	case definedBy(u.ParentUnit, manifest.ApplicationSet) && hasResourcesFinalizer(u):
		return safeguard{edit: preserveResourcesEdit(u.ParentUnit), editedSet: u.ParentUnit.String()}
	}
	// A removed Application can still sync, and prune, before it is deleted.
	return safeguard{annotation: wellknown.ArgoSyncOptionsAnnotation + ": Prune=false,Delete=false"}
}

// isDeletedByFinalizer reports whether an object goes with its Application, and not by pruning. An Application that
// stays in git can be deleted too, as when its ApplicationSet syncs before it learns of a generator's new folder.
func isDeletedByFinalizer(o *Outcome, base *target.Unit) bool {
	staysInUnit := slices.ContainsFunc(o.RenderedInHead, func(rendered target.DeliveredObject) bool { return rendered.Unit == base.OtherSide })
	return base.OtherSide == nil || (staysInUnit && !MayBePrunedEarly(o))
}

func preserveResourcesEdit(set *target.Unit) string {
	const setting = "set spec.syncPolicy.preserveResourcesOnDeletion: true in "
	switch {
	case keepsOldFinalizers(set):
		return setting + set.String() + ", with no finalizer in its template, and remove applicationsSync: create-delete, so that Argo CD updates the existing Applications"
	case poolspec.IsTrue(set.Definition.Find("spec", "syncPolicy", "preserveResourcesOnDeletion")):
		return "remove the resources finalizer from the template of " + set.String() + ", where it overrides preserveResourcesOnDeletion"
	case set.Definition.Mentions("resources-finalizer"):
		return setting + set.String() + ", and remove the resources finalizer from its template"
	}
	return setting + set.String() + ", with no finalizer in its template"
}
