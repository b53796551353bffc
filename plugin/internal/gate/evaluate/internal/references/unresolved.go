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

// unresolved checks the reference of the object `from` to a part, such as its template. It returns true
// for a reference that the change breaks, or adds broken. before() and after() index the objects of
// both sides, and find those whose name cannot be read (mayContain) or that another object has as text
// (embeds).
func (f *follower) unresolved(from *model.Object, part kinds.Part, isNew bool) (delivery.Unresolved, bool) {
	outcome := f.Sides.Delivery.Outcome(part.Reference)
	switch {
	case isRemoved(outcome):
		return f.checkPruned(from, part, outcome)
	case isNew && f.Sides.Latest(part.Reference) == nil:
		return f.checkDangling(from, part)
	}
	return delivery.Unresolved{}, false
}

// checkPruned handles a reference to an object that is removed.
func (f *follower) checkPruned(from *model.Object, part kinds.Part, outcome *apply.Outcome) (delivery.Unresolved, bool) {
	switch {
	case part.Role != kinds.Template && part.Role != kinds.BootstrapConfig:
		return delivery.Unresolved{}, false // the machines are deleted with it, which the verdict reports
	case f.Lost.Hides(outcome), f.isBeingDeleted(from), f.after().embeds(part.Reference): // Lost units did not render
		return delivery.Unresolved{}, false
	}

	u := delivery.Unresolved{From: from, Part: part, Absence: delivery.Pruned, Removed: scope.First(outcome.Old), Similar: f.unused().findSimilar(part)}
	switch {
	case outcome.Action == apply.MayDelete, f.hasUnknownName(from, part):
		u.Absence = delivery.MayBePruned
	case outcome.DeletedWithContainer(): // with its Namespace or CRD, so nothing can bring it back
	case f.Unrendered.Head, f.after().mayContain(from, part.Reference): // another unit or name may still deliver it
		u.Absence = delivery.MayBePruned
	}
	return u, true
}

// checkDangling handles a new reference to an object that neither side has.
func (f *follower) checkDangling(from *model.Object, part kinds.Part) (delivery.Unresolved, bool) {
	switch {
	case f.hasUnknownName(from, part), f.baseReadWasRefused(part.GroupKind), f.kindMayBeUnread(part.GroupKind):
		return delivery.Unresolved{}, false
	case f.after().mayContain(from, part.Reference), f.before().mayContain(from, part.Reference):
		return delivery.Unresolved{}, false
	case f.after().embeds(part.Reference), f.isBeingDeleted(from):
		return delivery.Unresolved{}, false
	}

	u := delivery.Unresolved{From: from, Part: part, Absence: delivery.NotInInput, Similar: f.unused().findSimilar(part)}
	switch {
	case f.IsGated && !f.Unrendered.Head && f.resolvedInBaseRevision(from, part):
		u.Absence = delivery.NotInRepository
	case !f.clusterLacks(part.Reference):
		return u, u.Similar != nil || f.inputHasOtherParts(from)
	case f.Unrendered.Head: // a unit that is not rendered may deliver it
	case kinds.RoleOf(from.GroupKind()) == kinds.Cluster: // a Cluster waits for its parts, which may be applied next
	default:
		u.Absence = delivery.NotInCluster
	}
	return u, true
}

// resolvedInBaseRevision reports whether a reference named an object of the repository before it was edited.
// The author has then probably forgotten to commit the new object.
func (f *follower) resolvedInBaseRevision(from *model.Object, part kinds.Part) bool {
	old := scope.Find(from.Reference(), f.Sides.Base)
	if old == nil || !f.Sides.Change.ComparesRevisions() {
		return false
	}

	// Parts lists a shared template only once, so the earlier reference is read from its own field.
	field := old.Follow(part.At.Path())
	return slices.ContainsFunc(kinds.Parts(old), func(earlier kinds.Part) bool {
		isSameReference := earlier.GroupKind == model.RefKind(field) && earlier.Name == field.Find("name").Text()
		if old.APIVersion != from.APIVersion { // references have other paths in another API version
			isSameReference = earlier.GroupKind == part.GroupKind
		}
		return isSameReference && scope.Find(earlier.Reference, f.Sides.Base) != nil
	})
}

// hasUnknownName reports whether the name in a reference is a placeholder for a value that cannot be read.
func (f *follower) hasUnknownName(from *model.Object, part kinds.Part) bool {
	if model.ContainsVariable(part.Name) {
		return true
	}

	outcome := f.Sides.Delivery.Outcome(from.Reference())
	if outcome == nil || len(outcome.RenderedInHead) == 0 {
		return false
	}
	name := part.At.Get("name").Path()
	return slices.ContainsFunc(outcome.RenderedInHead[0].Opaque, func(hidden render.Opaque) bool { return covers(hidden.Field, name) })
}

// covers reports whether path is that of field, or of one of its parents.
func covers(path, field string) bool {
	rest, found := strings.CutPrefix(field, path)
	if !found {
		return false
	}
	return rest == "" || strings.ContainsAny(rest[:1], ".[")
}

// kindMayBeUnread reports whether the input may have objects of a kind that the parser skipped.
func (f *follower) kindMayBeUnread(gk model.GroupKind) bool {
	if gk.Group == "" || kinds.IsMachineAPIGroup(gk.Group) {
		return false
	}
	return len(f.Sides.Desired.List(gk, "")) == 0
}

// inputHasOtherParts reports whether the input is where the parts of an object are kept. Between two
// revisions, the parts that the object had in the base count too.
func (f *follower) inputHasOtherParts(from *model.Object) bool {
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
