package predict

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// The HyperShift operator reconciles a NodePool in steps, and stops at the first mistake, such as an
// invalid release or a missing ConfigMap. Later edits then wait, as they do during a pause. This file asks
// where the operator has stopped, whether the change repairs that, and whether other edits are waiting.
//
// p.object is the NodePool after the change, p.old is the one in the base, and p.existing is p.old with
// its conditions.

// failingStepInBase returns the first step of the operator's reconcile that fails for the existing
// pool.
func (p *pool) failingStepInBase() reconcile.Step {
	step := reconcile.None
	if !p.baseHasStatus() {
		return step
	}

	if b, _ := p.existing.Blocked(); b.Holds() { // a condition still stops the operator
		step = reconcile.StepOf(b.Type, b.Message)
	}

	for _, stop := range p.stateBefore().mistakesOutsideConfigMaps() {
		if stop.Step.Silent() { // this step can fail without setting a condition
			step = reconcile.First(step, stop.Step)
		}
	}
	return step
}

func (p *pool) removesAllMistakes() bool {
	return len(p.stateBefore().allMistakes()) > 0 && len(p.stateAfter().allMistakes()) == 0
}

// mayRepairPool reports whether the change may remove the mistake that stops the operator.
func (p *pool) mayRepairPool() bool {
	step := p.failingStepInBase()
	if step == reconcile.None || len(p.stateAfter().allMistakes()) > 0 {
		return false
	}
	if p.removesAllMistakes() {
		return true
	}

	// Only a condition shows the mistake, so any edit of the failing step's inputs may repair it.
	switch step {
	case reconcile.Release:
		return p.mayRepairRelease()
	case reconcile.Config, reconcile.Tuning:
		return len(p.configEffects()) > 0
	case reconcile.Platform, reconcile.Workload:
		return len(p.platformEffects()) > 0
	default:
		return false
	}
}

func (p *pool) mayRepairRelease() bool {
	if releaseImage(p.old) != releaseImage(p.object) {
		return true
	}

	before := p.cluster.old
	now := p.cluster.object
	switch {
	case before == nil:
		return false
	case pullSecretName(before) != pullSecretName(now):
		return true
	case annotationChanges(before, now, nodepool.AnnotationSkipValidation):
		return true
	}
	return suppliesPullSecret(p.sides.manifests, p.existing)
}

// clusterUpgradeAllowsRelease reports whether the change upgrades the HostedCluster far enough that the
// operator accepts the pool's pending release.
func (p *pool) clusterUpgradeAllowsRelease() bool {
	if _, pending := p.deployedVersion(); !pending || p.cluster.upgradeVersion.IsZero() {
		return false
	}

	upgraded := p.releases()
	upgraded.Cluster = p.cluster.upgradeVersion
	return upgraded.Refusal() == ""
}

// stoppedByNonConfigField reports whether the mistake is in the NodePool itself, and outside its
// machine configuration.
func (p *pool) stoppedByNonConfigField() bool {
	_, releasePending := p.deployedVersion()
	step := p.failingStepInBase()
	if step == reconcile.Release {
		return releasePending
	}
	return step == reconcile.Management
}

func (p *pool) stoppedByPlatformSettings() bool {
	step := p.failingStepInBase()
	return step == reconcile.Platform || step == reconcile.Workload
}

// poolEditedWhileStopped reports whether the NodePool has had other edits, since its last complete
// reconcile, than the one that stopped or paused it.
func (p *pool) poolEditedWhileStopped() bool {
	// This condition is written last, after the workload.
	last, found := p.existing.Conditions.Get("AutorepairEnabled")
	if !found || last.ObservedGeneration == 0 {
		return false
	}

	generation, _ := p.old.Find("metadata", "generation").Int()
	edits := generation - last.ObservedGeneration
	if equalValues(p.old.Get("spec"), p.object.Get("spec")) {
		return edits > 0 // the mistake was in another object
	}
	return edits > 1 // the first edit is the one that stopped the pool
}

// referencedObjectsEditedWhileStopped reports whether the HostedCluster, a ConfigMap or the pool's HAProxy
// annotation may have changed since the operator stopped. The pool's generation shows none of them.
func (p *pool) referencedObjectsEditedWhileStopped() bool {
	if p.writtenWhileStopped(p.old, "metadata", "annotations", nodepool.AnnotationProxyImage) {
		return true
	}

	for _, ref := range p.inputs() {
		o := getObject(p.sides.base, ref.GroupKind, ref.Namespace, ref.Name)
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
	if p.cluster.old != nil && p.writtenWhileStopped(p.cluster.old, "spec", "platform") {
		return true
	}

	for key := range templateAnnotations {
		if p.writtenWhileStopped(p.old, "metadata", "annotations", key) {
			return true
		}
		if p.cluster.old != nil && p.writtenWhileStopped(p.cluster.old, "metadata", "annotations", key) {
			return true
		}
	}
	return conditions.FieldEditedAt(p.old, "spec", "platform").IsZero() || p.writtenWhileStopped(p.old, "spec", "platform")
}

// writtenWhileStopped reports whether managedFields show that a field may have been written since the
// operator stopped or was paused.
func (p *pool) writtenWhileStopped(o *model.Object, path ...string) bool {
	block, _ := p.existing.Blocked()
	since := block.Changed
	if active, _ := p.existing.Conditions.Get("ReconciliationActive"); active.False() {
		since = active.Changed
	}

	written := conditions.FieldEditedAt(o, path...)
	return !written.IsZero() && written.After(since.Add(-time.Minute)) // one apply writes several objects
}
