package references

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// unresolved finds a reference that the change breaks, or that it adds broken.
func (f *follower) unresolved(from *model.Object, part kinds.Part, isNew bool) (delivery.Unresolved, bool) {
	outcome := f.Sides.Delivery.Outcome(part.Reference)
	switch {
	case removed(outcome):
		return f.pruned(from, part, outcome)
	case isNew && f.Sides.Latest(part.Reference) == nil:
		return f.dangling(from, part)
	}
	return delivery.Unresolved{}, false
}

// pruned is for a reference to an object that leaves.
func (f *follower) pruned(from *model.Object, part kinds.Part, outcome *apply.Outcome) (delivery.Unresolved, bool) {
	switch {
	case part.Role != kinds.Template && part.Role != kinds.BootstrapConfig:
		return delivery.Unresolved{}, false // its machines go with it, which is a verdict
	case f.Lost.Hold(outcome), f.leaves(from), f.after().embeds(part.Reference):
		return delivery.Unresolved{}, false
	}

	u := delivery.Unresolved{From: from, Part: part, Absence: delivery.Pruned, Removed: scope.First(outcome.Old), Similar: f.unused().like(part)}
	switch {
	case outcome.Action == apply.MayDelete, f.hidesName(from, part):
		u.Absence = delivery.MayBePruned
	case outcome.WithContainer:
	case f.Unrendered.Head, f.after().mayHold(from, part.Reference):
		u.Absence = delivery.MayBePruned
	}
	return u, true
}

// dangling is for a new reference to an object that neither side has.
func (f *follower) dangling(from *model.Object, part kinds.Part) (delivery.Unresolved, bool) {
	switch {
	case f.hidesName(from, part), f.baseUnread(part.GroupKind), f.mayBeDropped(part.GroupKind):
		return delivery.Unresolved{}, false
	case f.after().mayHold(from, part.Reference), f.before().mayHold(from, part.Reference):
		return delivery.Unresolved{}, false
	case f.after().embeds(part.Reference), f.leaves(from):
		return delivery.Unresolved{}, false
	}

	u := delivery.Unresolved{From: from, Part: part, Absence: delivery.NotInInput, Similar: f.unused().like(part)}
	switch {
	case !f.clusterLacks(part.Reference):
		return u, u.Similar != nil || f.holdsOtherParts(from)
	case f.Unrendered.Head:
	case kinds.RoleOf(from.GroupKind()) == kinds.Cluster: // it waits for its parts, which may be applied next
	default:
		u.Absence = delivery.NotInCluster
	}
	return u, true
}

// hidesName reports whether the name in a reference stands in for an unknown value.
func (f *follower) hidesName(from *model.Object, part kinds.Part) bool {
	if model.HoldsPlaceholder(part.Name) {
		return true
	}

	outcome := f.Sides.Delivery.Outcome(from.Reference())
	if outcome == nil || len(outcome.Head) == 0 {
		return false
	}
	name := part.At.Get("name").Path()
	return slices.ContainsFunc(outcome.Head[0].Opaque, func(hidden render.Opaque) bool { return covers(hidden.Field, name) })
}

// covers reports whether a path is that of a field, or of something around it.
func covers(path, field string) bool {
	rest, found := strings.CutPrefix(field, path)
	if !found {
		return false
	}
	return rest == "" || strings.ContainsAny(rest[:1], ".[")
}

// mayBeDropped reports whether the input may have objects of a kind that were not read.
func (f *follower) mayBeDropped(gk model.GroupKind) bool {
	if gk.Group == "" || kinds.InAPI(gk.Group) {
		return false
	}
	return len(f.Sides.Desired.List(gk, "")) == 0
}

// holdsOtherParts reports whether the input is where the parts of an object are kept. Two revisions
// also show that by the parts which the object had.
func (f *follower) holdsOtherParts(from *model.Object) bool {
	sides := f.Sides
	for _, part := range kinds.Parts(from) {
		if scope.Find(part.Reference, sides.Desired) != nil {
			return true
		}
	}
	if !sides.Change.ComparesRevisions() {
		return false
	}

	for _, part := range kinds.Parts(scope.Find(from.Reference(), sides.Base)) {
		if scope.Find(part.Reference, sides.Base) != nil {
			return true
		}
	}
	return false
}
