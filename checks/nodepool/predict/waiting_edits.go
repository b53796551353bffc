package predict

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// poolEditedWhileStopped reports whether other edits of the NodePool are waiting than the one that paused
// it or made the HyperShift operator fail. They roll out when the operator continues:
//
//	generation 4  the last complete reconcile, in the observedGeneration of AutorepairEnabled
//	generation 5  an invalid release stops the operator
//	generation 6  some other edit, which no node has seen
func (p *pool) poolEditedWhileStopped() bool {
	// This condition is written last, after the workload.
	last, found := p.basePool.Conditions.Get("AutorepairEnabled")
	if !found || last.ObservedGeneration == 0 {
		return false
	}

	generation, _ := p.before.Find("metadata", "generation").Int()
	edits := generation - last.ObservedGeneration
	if equalValues(p.before.Get("spec"), p.after.Get("spec")) {
		return edits > 0 // the repair leaves the NodePool alone, so none of its edits caused the stop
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

// platformMayBeEdited is false if managedFields show that the platform settings of the pool and its
// HostedCluster were last written before the operator stopped, as after a pause with `kubectl patch`.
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
	block, _ := p.basePool.Blocked()
	since := block.Changed
	if active, _ := p.basePool.Conditions.Get("ReconciliationActive"); active.False() {
		since = active.Changed
	}

	written := conditions.FieldEditedAt(o, path...)
	return !written.IsZero() && written.After(since.Add(-time.Minute)) // one apply writes several objects
}
