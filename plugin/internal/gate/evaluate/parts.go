package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// A provider may have any API group. This file finds its objects by the references to them, so
// that they get the role which those of other providers have by their kind.

func findRequired(judgements []judgement) *kinds.Required {
	var referrers []*model.Object
	for _, j := range judgements {
		referrers = append(referrers, kinds.Referrers(j.sides.Desired, j.sides.Base)...)
		referrers = append(referrers, j.sides.Delivery.Removed...)
	}
	return kinds.NewRequired(referrers)
}

func (r *relations) isPart(ref model.Reference) bool {
	return !render.BuiltInGroup(ref.Group) && r.required().RoleOf(ref) != kinds.Unrelated
}

// definesOwnGroup reports whether an object is the CRD of such parts.
func (r *relations) definesOwnGroup(ref model.Reference) bool {
	if ref.GroupKind != manifest.CRD || kinds.InAPI(kinds.ParseKind(ref.Name).Group) {
		return false
	}
	return r.required().Has(ref)
}

// definitionHazard is for a pruned CRD that takes a part along, unless delivery has marked that
// part as deleted: then it is judged itself.
func definitionHazard(sides scope.Sides, c *objectChange) string {
	if c.action != deleted || c.old.GroupKind() != manifest.CRD {
		return ""
	}

	crd := sides.Delivery.Outcome(c.old.Reference())
	if len(crd.Base) == 0 || crd.Base[0].Unit.Definition == nil {
		return "" // kubectl does not prune one that merely left a folder
	}

	isDeleted := func(ref model.Reference) bool {
		o := sides.Delivery.Outcome(ref)
		return o != nil && o.Action >= apply.MayDelete
	}
	staying := slices.DeleteFunc(kinds.Referrers(sides.Desired), func(o *model.Object) bool { return isDeleted(o.Reference()) })
	for _, part := range kinds.NewRequired(staying).DefinedBy(crd.Reference) {
		if !isDeleted(part) {
			return "it is deleted, and with it " + part.Kind + " " + part.Name + ", which a pool or Cluster refers to"
		}
	}
	return ""
}

// kindsOfOwnGroups finds the kinds of the parts that are in a provider's own API group.
func kindsOfOwnGroups(sides ...*model.Snapshot) map[model.GroupKind]bool {
	found := map[model.GroupKind]bool{}
	for _, o := range kinds.Referrers(sides...) {
		for _, part := range kinds.Parts(o) {
			if part.OwnGroup() {
				found[part.GroupKind] = true
			}
		}
	}
	return found
}

// unreadParts lists the kinds of parts that the input was not searched for.
func unreadParts(change *pipeline.Change, read func(model.GroupKind) bool) []kinds.Link {
	var out []kinds.Link
	seen := map[model.GroupKind]bool{}
	for _, s := range change.Scopes {
		for _, o := range kinds.Referrers(s.Desired, s.Base) {
			for _, part := range kinds.Parts(o) {
				if seen[part.GroupKind] {
					continue
				}

				seen[part.GroupKind] = true
				if part.OwnGroup() && !read(part.GroupKind) {
					out = append(out, linkToKind(part))
				}
			}
		}
	}
	return out
}

func linkToKind(part kinds.Part) kinds.Link {
	if part.Role == kinds.ControlPlane {
		return kinds.Link{Group: part.Group} // the kind of its machine template shows only once it is read
	}
	return kinds.Link{Group: part.Group, Kind: part.Kind}
}
