package advisory

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Cluster API replaces the machines of a MachineDeployment or control plane only if their template gets another
// name. So an infrastructure provider has a say in only two cases:
//
//   - It implements a MachinePool, whose instances it replaces by itself.
//   - A pool comes from a ClusterClass, whose templates are rotated when one of the provider's defaults changes.
//
// Without either, the provider's releases need no review.

// reviewNeed says whether the releases of a controller must be reviewed. At most one field is set.
type reviewNeed struct {
	// whyNoReviewNeeded is set if the controller cannot start a rollout.
	whyNoReviewNeeded string
	// whyReviewNeeded is set if that would be so with another input. It continues a sentence.
	whyReviewNeeded string
}

func (u *upgrade) needOfReview(in Input) reviewNeed {
	c := u.Controller
	switch {
	case c.HostsControlPlanesOnly():
		return reviewNeed{whyNoReviewNeeded: "its control planes run in pods, and have no machines"}
	case !c.NoMachinePools || len(u.pools) == 0:
		return reviewNeed{}
	}

	var rest Surroundings
	if in.Surroundings != nil {
		rest = in.Surroundings()
	}
	if o := firstThatProviderMayRoll(c, slices.Concat(in.Existing.All(), rest.Objects)); o != nil {
		return reviewNeed{whyReviewNeeded: ", which may have a say in when the machines of " + o.Kind + " " + o.Name + " are replaced"}
	}
	if rest.Unread != "" {
		return reviewNeed{whyReviewNeeded: ", which has a say in when the pools of a ClusterClass roll, and such pools may be hidden in " + rest.Unread}
	}
	return reviewNeed{whyNoReviewNeeded: "it does not decide when these pools roll, because none comes from a ClusterClass"}
}

// firstThatProviderMayRoll returns a MachinePool, or a part of a topology, that may use the provider. It is nil
// if there is none.
func firstThatProviderMayRoll(c *provider.Controller, objects []*model.Object) *model.Object {
	classes := map[model.Reference]bool{}
	for _, o := range objects {
		if o.GroupKind() == model.ClusterClassKind {
			classes[o.Reference()] = true
		}
	}

	for _, o := range objects {
		_, isGenerated := o.Label(wellknown.TopologyOwnedLabel)
		switch kind := o.GroupKind(); {
		case kind == model.ClusterKind && o.Get("spec", "topology").Exists() && !classes[model.ClassOf(o)]:
			return o // Only the class would show its providers.
		case kind != model.ClusterClassKind && kind != model.MachinePoolKind && !isGenerated:
		case namesKindOf(c, o.Get("spec")):
			return o
		}
	}
	return nil
}

// namesKindOf reports whether a field `kind` below v has a kind of the provider, or a variable.
func namesKindOf(c *provider.Controller, v model.Value) bool {
	kinds := kindsNamedIn(v)
	return c.ManagesAny(kinds) || slices.ContainsFunc(kinds, func(kind string) bool { return strings.Contains(kind, "$") })
}
