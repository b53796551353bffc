package predict

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// The HyperShift operator stops reconciling a NodePool that is paused or invalid. Edits pile up meanwhile,
// so a harmless-looking change that resumes the pool may roll it. This file looks for such waiting edits.

// poolEditedWhileStopped reports whether the NodePool has a waiting edit, besides the one that stopped it:
//
//	generation 4  the last complete reconcile, in the observedGeneration of AutorepairEnabled
//	generation 5  an invalid release stops the operator
//	generation 6  some other edit, which no node has seen
func (p *pool) poolEditedWhileStopped() bool {
	// The operator writes this condition at the end of a reconcile.
	last, found := p.basePool.Conditions.Get("AutorepairEnabled")
	if !found || last.ObservedGeneration == 0 {
		return false
	}

	generation, _ := p.before.Find("metadata", "generation").Int()
	edits := generation - last.ObservedGeneration
	if equalValues(p.before.Get("spec"), p.after.Get("spec")) {
		// The checked change resumes the pool without editing it, so another object had stopped it.
		return edits > 0
	}
	return edits > 1 // the first edit is the one that stopped the pool
}

// referencedObjectsEditedWhileStopped reports whether the HostedCluster, a ConfigMap or the pool's HAProxy
// annotation may have changed since the operator stopped. The pool's generation shows none of them.
func (p *pool) referencedObjectsEditedWhileStopped() bool {
	if p.writtenWhileStopped(p.before, "metadata", "annotations", nodepool.AnnotationProxyImage) {
		return true
	}

	for _, ref := range p.referencedObjects() {
		o := getObject(p.snapshots.base, ref.GroupKind, ref.Namespace, ref.Name)
		if o == nil {
			continue
		}
		if p.writtenWhileStopped(o, "spec") || p.writtenWhileStopped(o, "data") {
			return true
		}
	}
	return false
}

// platformMayBeEdited reports whether an edit of the machine template may be waiting. That template is made
// from spec.platform and some annotations of the NodePool and its HostedCluster. Only the times in
// managedFields can rule that out, as they do after a pause with `kubectl patch`.
func (p *pool) platformMayBeEdited() bool {
	if p.stoppedByPlatformSettings() || p.poolEditedWhileStopped() {
		return true
	}
	if p.cluster.before != nil && p.writtenWhileStopped(p.cluster.before, "spec", "platform") {
		return true
	}

	for key := range templateAnnotations {
		if p.writtenWhileStopped(p.before, "metadata", "annotations", key) {
			return true
		}
		if p.cluster.before != nil && p.writtenWhileStopped(p.cluster.before, "metadata", "annotations", key) {
			return true
		}
	}
	editTimeUnknown := conditions.FieldEditedAt(p.before, "spec", "platform").IsZero()
	return editTimeUnknown || p.writtenWhileStopped(p.before, "spec", "platform")
}

// writtenWhileStopped reports whether managedFields show that a field may have been written since the
// operator stopped or was paused.
func (p *pool) writtenWhileStopped(o *model.Object, path ...string) bool {
	// One apply writes several objects, so a write just before the stop may not have been reconciled either.
	const margin = time.Minute

	stopped := p.operatorStoppedAt()
	written := conditions.FieldEditedAt(o, path...)
	return !written.IsZero() && written.After(stopped.Add(-margin))
}

// operatorStoppedAt returns when the pool was paused, or else when it began to fail. It is zero if unknown.
func (p *pool) operatorStoppedAt() time.Time {
	if active, _ := p.basePool.Conditions.Get("ReconciliationActive"); active.False() {
		return active.Changed
	}
	failingCondition, _ := p.basePool.Blocked()
	return failingCondition.Changed
}
