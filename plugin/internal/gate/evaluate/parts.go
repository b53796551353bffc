package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// A part is a template, infrastructure or control plane object that a pool or Cluster refers to.
// A provider may have any API group, so this file recognizes its parts by those references.

// findRequired collects the parts that are referred to before or after the change.
func findRequired(mgmtResults []mgmtResult) *kinds.Required {
	var referrers []*model.Object
	for _, evaluated := range mgmtResults {
		referrers = append(referrers, kinds.ObjectsWithParts(evaluated.mgmt.Desired, evaluated.mgmt.Base)...)
		referrers = append(referrers, evaluated.mgmt.Scope.RemovedPools...)
	}
	return kinds.NewRequired(referrers)
}

func (r *relations) isPart(ref model.Reference) bool {
	return !render.BuiltInGroup(ref.Group) && r.referencedParts().RoleOf(ref) != kinds.Unrelated
}

// definesProviderPart reports whether an object is the CRD of parts outside Cluster API's groups.
func (r *relations) definesProviderPart(ref model.Reference) bool {
	if ref.GroupKind != model.CRDKind || kinds.IsMachineAPIGroup(kinds.ParseKind(ref.Name).Group) {
		return false
	}
	return r.referencedParts().Has(ref)
}

// prunedCRDHazard warns if a pruned CRD deletes a part that is still referred to. A part that is
// already marked as deleted is evaluated by itself.
func prunedCRDHazard(mgmt management.Cluster, c *objectChange) string {
	if c.action != deleted || c.old.GroupKind() != model.CRDKind {
		return ""
	}

	crd := c.outcome
	wasAppliedByFluxOrArgo := len(crd.RenderedInBase) > 0 && crd.RenderedInBase[0].Unit.IsControllerManaged()
	if !wasAppliedByFluxOrArgo {
		return "" // kubectl does not prune a CRD that was only removed from a folder
	}

	mayBeDeleted := func(ref model.Reference) bool { return mgmt.Scope.Outcome(ref).MayBeDeleted() }
	remainingReferrers := slices.DeleteFunc(kinds.ObjectsWithParts(mgmt.Desired), func(o *model.Object) bool { return mayBeDeleted(o.Reference()) })
	neededParts := kinds.NewRequired(remainingReferrers)
	for _, part := range neededParts.DefinedBy(crd.Reference) {
		if !mayBeDeleted(part) {
			return "deleting this definition also deletes " + part.Kind + " " + part.Name + ", which a pool or Cluster refers to"
		}
	}
	return ""
}

// kindsInProviderGroups finds the kinds of the parts that are in a provider's own API group.
func kindsInProviderGroups(snapshots ...*model.Snapshot) map[model.GroupKind]bool {
	found := map[model.GroupKind]bool{}
	for _, o := range kinds.ObjectsWithParts(snapshots...) {
		for _, part := range kinds.Parts(o) {
			if part.HasForeignGroup() {
				found[part.GroupKind] = true
			}
		}
	}
	return found
}
