package references

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
)

// A MachineDeployment whose infrastructureRef names a missing template cannot create machines. This file
// checks one such reference, from a referrer to a part, and says how certain it is that the part is missing:
//
//	Pruned, MayBePruned  the change deletes it, or may
//	Unpruned             the change removes it from an Application, and only its owner keeps it
//	NotInCluster         the reference is new, and the cluster is known to lack the part
//	NotInRepository      the reference is edited, and git has the old part but not the new one
//	NotInInput           it was not found, but may be applied from elsewhere

// unresolved returns true if the change deletes the part, or adds a reference (isNew) to one that does not exist.
func (c *checker) unresolved(referrer *model.Object, part kinds.Part, isNew bool) (delivery.Unresolved, bool) {
	outcome := c.Mgmt.Scope.Outcome(part.Reference)
	switch {
	case isRemoved(outcome):
		return c.checkPruned(referrer, part, outcome)
	case isNew && c.Mgmt.Latest(part.Reference) == nil:
		return c.checkDangling(referrer, part)
	}
	return delivery.Unresolved{}, false
}

// checkPruned handles a reference to an object that is removed.
func (c *checker) checkPruned(referrer *model.Object, part kinds.Part, outcome *apply.Outcome) (delivery.Unresolved, bool) {
	switch {
	case part.Role != kinds.Template && part.Role != kinds.BootstrapConfig:
		return delivery.Unresolved{}, false // the machines are deleted with it, which the verdict reports
	case c.WithoutOutput.ExplainsAbsence(outcome):
		return delivery.Unresolved{}, false // it only looks removed, because its release does not render
	case c.isBeingDeleted(referrer):
		return delivery.Unresolved{}, false
	case c.headIndex().embeds(part.Reference):
		return delivery.Unresolved{}, false // another object has its manifest as text, and may apply it
	}

	perhapsIntended := c.unused().findSimilar(part)
	u := delivery.Unresolved{From: referrer, Part: part, Absence: delivery.Pruned, Removed: lists.First(outcome.Old), Similar: perhapsIntended}
	if c.mayOutlivePruning(referrer, part, outcome) {
		u.Absence = delivery.MayBePruned
	} else if apply.UnprunedOf(outcome) != nil {
		u.Absence = delivery.Unpruned
	}
	return u, true
}

// mayOutlivePruning reports whether a reference to a removed object may still resolve after the sync.
func (c *checker) mayOutlivePruning(referrer *model.Object, part kinds.Part, outcome *apply.Outcome) bool {
	switch {
	case outcome.Action == apply.MayDelete, c.nameIsPlaceholder(referrer, part):
		return true
	case outcome.DeletedWithContainer():
		return false // it goes with its Namespace or CRD, so nothing can bring it back
	}
	// A release that was not rendered, or a manifest with an unknown name, may still deliver it.
	return c.Unrendered.Head || c.headIndex().mayContain(referrer, part.Reference)
}

// mayExistUnseen reports whether a part that neither the base nor the head has may exist all the same.
func (c *checker) mayExistUnseen(referrer *model.Object, part kinds.Part) bool {
	switch {
	case c.nameIsPlaceholder(referrer, part), c.baseReadWasRefused(part.GroupKind), c.kindMayBeUnread(part.GroupKind):
		return true
	case c.headIndex().mayContain(referrer, part.Reference), c.baseIndex().mayContain(referrer, part.Reference):
		return true // an object may turn out to be the part, once all names and namespaces are known
	}
	isTextInOtherObject := c.headIndex().embeds(part.Reference)
	return isTextInOtherObject
}

// checkDangling handles a new reference to an object that neither the base nor the head has.
func (c *checker) checkDangling(referrer *model.Object, part kinds.Part) (delivery.Unresolved, bool) {
	if c.mayExistUnseen(referrer, part) || c.isBeingDeleted(referrer) {
		return delivery.Unresolved{}, false
	}

	perhapsIntended := c.unused().findSimilar(part)
	u := delivery.Unresolved{From: referrer, Part: part, Absence: delivery.NotInInput, Similar: perhapsIntended}
	headIsRendered := !c.Unrendered.Head
	switch {
	case c.IsGated && headIsRendered && c.resolvedInBaseRevision(referrer, part):
		// Git does not prove what the cluster lacks, so this needs a gate such as --require-approval.
		u.Absence = delivery.NotInRepository
	case !c.absenceIsCertain(part.Reference):
		// The base is neither the live cluster nor a full dump of that kind. The part may be applied from
		// elsewhere, so report it only with a sign of a typo or an omission.
		return u, perhapsIntended != nil || c.inputHasOtherParts(referrer)
	case !headIsRendered:
		return u, true // A release that was not rendered may deliver it.
	case kinds.RoleOf(referrer.GroupKind()) == kinds.Cluster:
		return u, true // A Cluster waits for its parts, which may be applied next.
	default:
		u.Absence = delivery.NotInCluster
	}
	return u, true
}

// resolvedInBaseRevision reports whether a reference named an object of the repository before it was edited.
// The author has then probably forgotten to commit the new object.
func (c *checker) resolvedInBaseRevision(referrer *model.Object, part kinds.Part) bool {
	old := c.Mgmt.Base.Find(referrer.Reference())
	if old == nil || !c.Mgmt.Change.ComparesRevisions() {
		return false
	}

	// Parts lists a shared template only once, so the earlier reference is read from its own field.
	field := old.Follow(part.At.Path())
	return slices.ContainsFunc(kinds.Parts(old), func(earlier kinds.Part) bool {
		isSameReference := earlier.GroupKind == model.RefKind(field) && earlier.Name == field.Find("name").Text()
		if old.APIVersion != referrer.APIVersion { // references have other paths in another API version
			isSameReference = earlier.GroupKind == part.GroupKind
		}
		return isSameReference && c.Mgmt.Base.Find(earlier.Reference) != nil
	})
}

// nameIsPlaceholder reports whether the name in a reference is a placeholder for a value that cannot be read.
func (c *checker) nameIsPlaceholder(referrer *model.Object, part kinds.Part) bool {
	if model.ContainsVariable(part.Name) {
		return true
	}

	outcome := c.Mgmt.Scope.Outcome(referrer.Reference())
	if outcome == nil || len(outcome.RenderedInHead) == 0 {
		return false
	}
	namePath := part.At.Get("name").Path()
	unreadableFields := outcome.RenderedInHead[0].Opaque
	return slices.ContainsFunc(unreadableFields, func(unreadable render.Opaque) bool {
		return unreadable.Field != "" && model.IsAtOrBelow(namePath, unreadable.Field)
	})
}

// kindMayBeUnread reports whether the input may have objects of a kind that the parser skipped.
func (c *checker) kindMayBeUnread(gk model.GroupKind) bool {
	if gk.Group == "" || kinds.IsMachineAPIGroup(gk.Group) {
		return false
	}
	return len(c.Mgmt.Desired.List(gk, "")) == 0
}

// inputHasOtherParts reports whether the input is where the parts of an object are kept. Between two
// revisions, the parts that the object had in the base count too.
func (c *checker) inputHasOtherParts(referrer *model.Object) bool {
	mgmt := c.Mgmt
	for _, part := range kinds.Parts(referrer) {
		if mgmt.Desired.Find(part.Reference) != nil {
			return true
		}
	}
	if !mgmt.Change.ComparesRevisions() {
		return false
	}

	for _, part := range kinds.Parts(mgmt.Base.Find(referrer.Reference())) {
		if mgmt.Base.Find(part.Reference) != nil {
			return true
		}
	}
	return false
}
