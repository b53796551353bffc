package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// The HyperShift operator reconciles a NodePool in steps, and stops at the first error, such as an invalid
// release or a missing ConfigMap. This file asks where it has stopped for the existing pool (the base), and
// whether the change repairs that. A repair matters because it rolls out the edits that have been waiting.

// failingStepInBase returns the first step of the operator's reconcile that fails for the existing
// pool.
func (p *pool) failingStepInBase() reconcile.Step {
	step := reconcile.None
	if !p.baseHasStatus() {
		return step
	}

	if b, _ := p.basePool.Blocked(); b.Holds() { // a condition still stops the operator
		step = reconcile.StepOf(b.Type, b.Message)
	}

	for _, stop := range p.stateBefore().errorsOutsideConfigMaps() {
		if stop.Step.Silent() { // this step can fail without setting a condition
			step = reconcile.First(step, stop.Step)
		}
	}
	return step
}

func (p *pool) fixesAllReconcileErrors() bool {
	return len(p.stateBefore().reconcileErrors()) > 0 && len(p.stateAfter().reconcileErrors()) == 0
}

// mayRepairPool reports whether the change may remove the error that stops the operator.
func (p *pool) mayRepairPool() bool {
	step := p.failingStepInBase()
	if step == reconcile.None || len(p.stateAfter().reconcileErrors()) > 0 {
		return false
	}
	if p.fixesAllReconcileErrors() {
		return true
	}

	// Only a condition shows the error, so any edit of the failing step's inputs may repair it.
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
	if releaseImage(p.before) != releaseImage(p.after) {
		return true
	}

	before := p.cluster.before
	now := p.cluster.after
	switch {
	case before == nil:
		return false
	case pullSecretName(before) != pullSecretName(now):
		return true
	case annotationChanges(before, now, nodepool.AnnotationSkipValidation):
		return true
	}
	return suppliesPullSecret(p.snapshots.manifests, p.basePool)
}

// refusedReleaseEffects says what becomes of a release that the operator refused before the change. If the
// HostedCluster catches up, for example, the pool rolls although nobody edits it.
func (p *pool) refusedReleaseEffects() []effect {
	if !p.keepsRefusedRelease() {
		return p.forcedReleaseEffects()
	}
	after := p.releases()
	if p.cluster.changesRelease() && nodepool.TagVersion(releaseImage(p.cluster.after)) == "" {
		after.Cluster = after.Wanted // An image that is given by digest may be new enough.
	}
	if refusal := after.Refusal(); refusal != "" {
		return []effect{noRollout(refusal + ", so the HyperShift operator applies no change until that is resolved")}
	}
	if p.baseHasStatus() && p.newVersion.Is(p.releaseOfNewMachines()) { // The release is already deployed.
		return nil
	}

	base := p.releasesInBase()
	refusal := wording.New(base.RefusalKey(), base.Refusal())
	switch {
	case p.cluster.changesRelease():
		edits := editAt(p.cluster.after, p.cluster.after.Get("spec", "release", "image"))
		return []effect{{rolls: nodepool.Unknown, edits: edits, reason: awaitsClusterUpgrade.With(refusal)}}
	case mayRoll(p.releaseEffects()):
		return nil // The status shows the waiting release, so its rollout is certain.
	}
	return []effect{{rolls: nodepool.Unknown, reason: refusalEnds.With(refusal)}}
}

// refusalUntilClusterUpgrades says why the pool's unchanged release waits for the HostedCluster to complete
// an upgrade. It returns no reason if the status shows no such wait.
func (p *pool) refusalUntilClusterUpgrades() wording.Reason {
	if !p.baseHasStatus() || p.oldVersion.Value != p.newVersion.Value || p.newVersion.Is(p.releaseOfNewMachines()) {
		return wording.Reason{}
	}
	meanwhile := p.releasesInBase()
	meanwhile.Cluster = p.cluster.runningVersion()
	if meanwhile.Refusal() == "" || p.keepsRefusedRelease() {
		return wording.Reason{}
	}
	return wording.New(meanwhile.RefusalKey(), meanwhile.Refusal())
}

const forceUpgradeAnnotation = "hypershift.openshift.io/force-upgrade-to"

// forcedReleaseEffects covers the annotations that end such a wait if the HostedCluster's upgrade is stuck.
func (p *pool) forcedReleaseEffects() []effect {
	refusal := p.refusalUntilClusterUpgrades()
	if refusal.IsZero() || p.cluster.before == nil || mayRoll(p.releaseEffects()) {
		return nil
	}
	for _, key := range []string{forceUpgradeAnnotation, nodepool.AnnotationSkipValidation} {
		value := p.cluster.after.Find("metadata", "annotations", key)
		if value.Present() && annotationChanges(p.cluster.before, p.cluster.after, key) {
			return []effect{{rolls: nodepool.Unknown, edits: editAt(p.cluster.after, value), reason: refusalEnds.With(refusal)}}
		}
	}
	return nil
}

// stoppedByNonConfigField reports whether the error is in the NodePool itself, and outside its
// machine configuration.
func (p *pool) stoppedByNonConfigField() bool {
	_, releasePending := p.deployedVersion()
	step := p.failingStepInBase()
	if step == reconcile.Release {
		return releasePending // otherwise the cause may be elsewhere, as in the pull secret
	}
	return step == reconcile.Management // spec.management is invalid
}

func (p *pool) stoppedByPlatformSettings() bool {
	step := p.failingStepInBase()
	return step == reconcile.Platform || step == reconcile.Workload
}
