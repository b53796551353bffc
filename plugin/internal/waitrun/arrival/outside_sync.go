package arrival

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// The fields that a commit edits are not only written by the tool that syncs it. If a commit sets a pool's
// replicas, and a poll then observes another number, an autoscaler may have written it, which is no rollback.
// This file recognizes such writes in metadata.managedFields. The delivery tool, such as Flux, is the field
// manager with the role Applier. A field's old and new values are those before and after the commit.

// overwrittenByHand reports whether a person wrote a field that lacks its new value.
func (obs observation) overwrittenByHand() bool {
	return slices.ContainsFunc(obs.fields, func(f observedField) bool { return f.state != hasNewValue && f.setByHand(obs.live) })
}

// overwrittenOutsideSync reports whether somebody other than the delivery tool has removed a new value since
// the last observation.
func (obs observation) overwrittenOutsideSync(last observation) bool {
	for _, f := range obs.fields {
		if f.state != hasNewValue && !f.writtenByApplier(obs.live, last.live) {
			return true
		}
	}
	return false
}

// revertedOutsideSync reports whether somebody other than the delivery tool gave a field its old value.
// Replicas do not count.
func (obs observation) revertedOutsideSync(last observation) bool {
	for _, f := range obs.fields {
		if f.state == hasOldValue && !f.isReplicas() && !f.writtenByApplier(obs.live, last.live) {
			return true
		}
	}
	return false
}

// scaledByAutoscaler reports whether only replicas lack their new value, and a program other than the
// delivery tool wrote them. The manifests need not mention an autoscaler.
func (obs observation) scaledByAutoscaler() bool {
	if !obs.differsOnlyInReplicas() {
		return false
	}

	for _, manager := range ownership.Managers(obs.live) {
		if manager.Role == ownership.Applier || manager.CanRollBack() {
			continue
		}
		for _, f := range obs.fields {
			owned, _ := f.ownershipIn(manager.Fields, obs.live)
			if f.state != hasNewValue && owned.Owned() {
				return true
			}
		}
	}
	return false
}

func (obs observation) differsOnlyInReplicas() bool {
	for _, f := range obs.fields {
		if f.state != hasNewValue && !f.isReplicas() {
			return false
		}
	}
	return true
}

// arrivedWithoutSync reports whether the new values did not come from a sync of the commit: a person
// wrote them, or they are older than the commit.
func (obs observation) arrivedWithoutSync(committed time.Time) bool {
	return obs.arrivedByHand() || obs.hadValuesBefore(committed)
}

// arrivedByHand reports whether a person wrote one of the new values.
func (obs observation) arrivedByHand() bool {
	return obs.allFields(hasNewValue) && slices.ContainsFunc(obs.edit.fields, func(f field) bool { return f.setByHand(obs.live) })
}
