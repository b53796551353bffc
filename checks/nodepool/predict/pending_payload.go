package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// withPendingPayload corrects the effects for an earlier edit of a NodePool's ignition payload that the
// paused or failing HyperShift operator has not deployed. Say that the nodes have config A, and the existing
// NodePool (the base) has config B. The change lets the operator continue, and:
//
//	leaves the config alone  B rolls out, so an effect is added, although nothing is edited
//	edits the config         the result may be A again, so the edit's Yes becomes Unknown
func (p *pool) withPendingPayload(effects []effect) []effect {
	// If the operator fails at spec.tuningConfig, the nodes still have an earlier tuning, which an edit may
	// restore. payloadPending cannot see that, because only accepted tuning enters the payload's hash.
	if p.failingStepInBase() == reconcile.Tuning {
		effects = downgradeToUnknown(effects, editsTuningConfig)
	}

	pending := p.payloadPending()
	switch {
	case pending == nodepool.No:
		return effects // the base has the deployed payload, so comparing with the base is correct
	case slices.ContainsFunc(effects, mayEditPayload):
		effects = downgradeToUnknown(effects, mayRevertPendingPayload) // the result may be A again
		return p.withResumedRollout(effects, nodepool.Unknown)
	}
	return p.withResumedRollout(effects, pending)
}

// withResumedRollout adds the rollout of the pending payload, unless another effect already reports one.
func (p *pool) withResumedRollout(effects []effect, rolls nodepool.Answer) []effect {
	if slices.ContainsFunc(effects, mayRollThroughPayload) {
		return effects
	}
	onlyEndsPause := !p.mayRepairPool() && !p.referencedObjectsEditedWhileStopped()
	if onlyEndsPause {
		return effects // pauseEffect already reports the pending change
	}

	phrase := configMayBeUndeployed
	if rolls == nodepool.Yes {
		phrase = pendingChangeRolls
	}
	return append(effects, effect{rolls: rolls, kind: resumingEdit, reason: phrase.With(reconcilesAgain)})
}

func editsTuningConfig(e effect) bool { return e.field == "spec."+tuningConfigs.field }

// mayRevertPendingPayload reports whether an edit may lead from B back to A unnoticed. The machine template
// cannot, as it is no part of the payload. A release was already compared with the deployed one.
func mayRevertPendingPayload(e effect) bool { return e.kind != templateEdit && e.kind != releaseEdit }

// mayEditPayload reports whether the payload may differ from the base's. That includes a return to the
// deployed release, although it rolls nothing.
func mayEditPayload(e effect) bool {
	if e.kind == templateEdit || e.kind == resumingEdit {
		return false
	}
	return e.kind == releaseEdit || e.rolls != nodepool.No
}

// payloadPending returns whether the base requests another payload than the deployed one. A refused
// release does not count, because releaseEffects handles it.
func (p *pool) payloadPending() nodepool.Answer {
	if p.failingStepInBase().ReportsUpdates() { // The conditions are current.
		nextReconcileDeploysPayload := p.explainedBase().WillWrite()
		return nextReconcileDeploysPayload
	}

	// The operator fails before it updates its conditions. So a pending payload can be ruled out only if the
	// error is outside the configuration, as in spec.management, and nothing else was edited with it or since.
	if !p.stoppedByNonConfigField() {
		return nodepool.Unknown
	}
	if p.poolEditedWhileStopped() || p.referencedObjectsEditedWhileStopped() || p.mayHaveUndeployedConfig() {
		return nodepool.Unknown
	}
	return nodepool.No
}
