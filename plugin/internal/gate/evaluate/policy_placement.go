package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/embedded"
)

// A Policy of Open Cluster Management reaches the clusters of each Placement that is bound to it. So an edit that
// does not touch the Policy can give its MachineConfig to further clusters, and restart their nodes:
//
//	Placement, PlacementRule  <-  PlacementBinding  ->  PolicySet  ->  Policy

// nodePolicies has the objects that lead to a Policy which acts on running nodes, with the name of that Policy.
type nodePolicies map[model.Reference]string

func findNodePolicies(change *pipeline.Change) nodePolicies {
	if !change.ComparesRevisions() { // Only git shows that a Placement was edited.
		return nil
	}
	isInBase := lists.Set(lists.Map(policyObjects(change.Units.Base), (*model.Object).Reference))
	byKind := map[string][]*model.Object{}
	isEnforced, informs := nodePolicies{}, nodePolicies{}
	for _, o := range policyObjects(change.Units.Head) {
		byKind[o.Kind] = append(byKind[o.Kind], o)
		for _, m := range embedded.InObject(nil, o, nil) {
			switch {
			case !isInBase[o.Reference()]: // The objects of a new Policy are judged as new.
			case !kinds.ActsOnExistingNodes(m.Object) && !m.IsForbidden:
			case m.IsDormant:
				informs[o.Reference()] = o.Name
			default:
				isEnforced[o.Reference()] = o.Name
			}
		}
	}

	for _, set := range byKind[kinds.PolicySet.Kind] {
		policies := lists.Map(set.Find("spec", "policies").Items(), func(name model.Value) model.Reference {
			return besideObject(set, model.GroupKind{Group: set.Group(), Kind: "Policy"}, name)
		})
		isEnforced.inherit(isEnforced, policies, set.Reference())
		informs.inherit(informs, policies, set.Reference())
	}
	for _, binding := range byKind[kinds.PlacementBinding.Kind] {
		named := func(ref model.Value) model.Reference {
			return besideObject(binding, model.GroupKind{Group: ref.Find("apiGroup").Text(), Kind: ref.Find("kind").Text()}, ref.Find("name"))
		}
		subjects, placement := lists.Map(binding.Find("subjects").Items(), named), named(binding.Find("placementRef"))
		isEnforced.inherit(isEnforced, subjects, binding.Reference(), placement)
		if strings.EqualFold(binding.Find("bindingOverrides", "remediationAction").Text(), "enforce") {
			isEnforced.inherit(informs, subjects, binding.Reference(), placement)
		}
	}
	return isEnforced
}

func policyObjects(units []*target.Unit) []*model.Object {
	return lists.Filter(outputOf(units), func(o *model.Object) bool { return o.Group() == wellknown.OCMPolicyGroup })
}

func besideObject(o *model.Object, gk model.GroupKind, name model.Value) model.Reference {
	return model.Reference{GroupKind: gk, Namespace: o.Namespace, Name: name.Text()}
}

// inherit gives some objects the Policy that one of their subjects has in known.
func (p nodePolicies) inherit(known nodePolicies, subjects []model.Reference, heirs ...model.Reference) {
	if subject, found := lists.Find(subjects, func(ref model.Reference) bool { return known[ref] != "" }); found {
		for _, heir := range heirs {
			p[heir] = known[subject]
		}
	}
}

// placementHazard says how a change may give such a Policy to further clusters, or returns "".
func placementHazard(c *objectChange, policies func() nodePolicies) string {
	if c.action == deleted || c.action == kept || !kinds.PlacesPolicies(c.new.GroupKind()) {
		return ""
	}
	policy := policies()[c.new.Reference()]
	if policy == "" {
		return ""
	}
	if c.action == updated && !c.mayChangeInvisibly() && !slices.ContainsFunc(c.fields, func(f field) bool { return f.path[0] != "metadata" }) {
		return ""
	}
	return "the change may enforce Policy " + policy + " in further clusters, which may restart or replace their nodes"
}

// skippedPlacementKinds lists the kinds that placementHazard needs, if the parser has left some of them out.
func skippedPlacementKinds(change *pipeline.Change) []model.GroupKind {
	if len(findNodePolicies(change)) > 0 && change.MayEditSkippedObjects(kinds.PlacesPolicies) {
		return kinds.PolicyPlacementKinds
	}
	return nil
}
