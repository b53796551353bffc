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
	// Tuning enters the payload only once the operator accepts it, so no hash shows a pending edit.
	if p.failingStepInBase() == reconcile.Tuning {
		effects = downgradeToUnknown(effects, editsTuningConfig)
	}

	pending := p.payloadPending()
	switch {
	case pending == nodepool.No:
		return effects // the base has the deployed payload, so comparing with the base is correct
	case slices.ContainsFunc(effects, mayEditPayload):
		return p.withResumedRollout(downgradeToUnknown(effects, mayRevertPendingPayload), nodepool.Unknown)
	}
	return p.withResumedRollout(effects, pending)
}

// withResumedRollout adds the rollout of the pending payload, unless another effect already reports one.
func (p *pool) withResumedRollout(effects []effect, rolls nodepool.Answer) []effect {
	if slices.ContainsFunc(effects, mayRollThroughPayload) {
		return effects
	}
	if !p.mayRepairPool() && !p.referencedObjectsEditedWhileStopped() {
		return effects // the change only ends a pause, and pauseEffect already reports the pending change
	}

	phrase := configMayBeUndeployed
	if rolls == nodepool.Yes {
		phrase = pendingChangeRolls
	}
	return append(effects, effect{rolls: rolls, kind: resumingEdit, reason: phrase.With(reconcilesAgain)})
}

func editsTuningConfig(e effect) bool { return e.field == "spec."+tuningConfigs.field }

// mayRevertPendingPayload excludes the machine template, which is no part of the payload, and the release,
// which was already compared with the deployed one.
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
	switch {
	// If the reconcile gets far enough to update its conditions, they show the answer.
	case p.failingStepInBase().ReportsUpdates():
		return p.explainedBase().WillWrite() // will it give the MachineDeployment another payload?
	case !p.stoppedByNonConfigField():
		return nodepool.Unknown // the error itself may be an edit of the payload
	case p.poolEditedWhileStopped(), p.referencedObjectsEditedWhileStopped(), p.mayHaveUndeployedConfig():
		return nodepool.Unknown
	}
	return nodepool.No
}
