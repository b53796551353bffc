package predict

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An effect normally comes from comparing the manifests with the base (the existing objects). That is
// wrong while the operator is paused or stopped by a mistake, because the base is not what the nodes have:
//
//	deployed   base                 manifests   the nodes
//	release A  release B, refused   release A   stay, although the release is edited
//	config A   config B, paused     config B    roll if the pause ends, although the config is not edited
//
// This file corrects the effects of a change that lets the operator continue. An edit is pending if the
// base has it, but it is not deployed.

// deployedVersion returns the release that the nodes were given. otherIsPending is true if the base
// requests another one, which the stopped or paused operator has not applied.
func (p *pool) deployedVersion() (version nodepool.Fact, otherIsPending bool) {
	if !p.baseHasStatus() {
		return p.oldVersion, false
	}
	if p.failingStepInBase() == reconcile.None && !p.existing.Paused() {
		return p.oldVersion, false
	}

	deployed := ""
	if w := p.existing.Workload; w != nil {
		deployed = w.Version
	} else if c, _ := p.existing.Conditions.Get(nodepool.UpdatingVersion); c.False() {
		deployed = p.old.Find("status", "version").Text()
	}

	if deployed == "" || p.oldVersion.Is(deployed) {
		return p.oldVersion, false
	}
	return nodepool.Fact{Value: deployed, Known: true}, true
}

// adjustForDeployedState corrects the effects of a change that repairs or resumes the pool.
func (p *pool) adjustForDeployedState(effects []effect) []effect {
	if !p.mayRepairPool() && !p.endsPause() {
		return effects
	}

	effects = p.withPendingPayload(effects)
	effects = p.withPendingTemplate(effects)
	return p.withCaveatIfNotCompared(effects)
}

// withCaveatIfNotCompared warns if nothing rolls, but the deployed template or configuration is
// unknown.
func (p *pool) withCaveatIfNotCompared(effects []effect) []effect {
	if mayRoll(effects) {
		return effects
	}

	var notCompared []string
	if !p.knowsDeployedTemplate() {
		notCompared = append(notCompared, "machine template")
	}
	if _, readable := p.deployedConfig(); !readable && p.stoppedByNonConfigField() {
		notCompared = append(notCompared, "machine configuration")
	}
	if len(notCompared) == 0 {
		return effects
	}

	edit := "the edit that paused the pool"
	if p.mayRepairPool() {
		edit = "the refused edit"
	}

	reason := "nodes still roll if " + edit + " also changed the " + strings.Join(notCompared, " or ") + "; the base does not show what is deployed"
	return append(effects, noRollout(reason))
}

// withPendingPayload corrects the effects for an earlier change of the ignition payload that the
// operator has not applied yet. That change reaches the nodes now, unless the new edits revert it.
func (p *pool) withPendingPayload(effects []effect) []effect {
	// Tuning enters the payload only once the operator accepts it, so no hash shows a pending edit.
	if p.failingStepInBase() == reconcile.Tuning {
		effects = downgradeToUnknown(effects, func(e effect) bool { return e.field == "spec."+tuningConfigs.field })
	}

	pending := p.payloadPending()
	if pending == nodepool.No {
		return effects // the base has the deployed payload, so comparing with the base is correct
	}

	// A new edit of the payload may revert the pending one.
	if slices.ContainsFunc(effects, mayEditPayload) {
		pending = nodepool.Unknown
		effects = downgradeToUnknown(effects, func(e effect) bool { return e.kind != templateEdit && e.kind != releaseEdit })
	}

	alreadyMayRoll := slices.ContainsFunc(effects, func(e effect) bool { return e.kind != templateEdit && e.rolls != nodepool.No })
	if alreadyMayRoll {
		return effects
	}
	if !p.mayRepairPool() && !p.referencedObjectsEditedWhileStopped() {
		return effects // the change only ends a pause, and pauseEffect already reports the pending change
	}

	phrase := configMayBeUndeployed
	if pending == nodepool.Yes {
		phrase = pendingChangeRolls
	}
	return append(effects, effect{rolls: pending, kind: resumingEdit, reason: phrase.With(reconcilesAgain)})
}

func mayEditPayload(e effect) bool {
	if e.kind == templateEdit || e.kind == resumingEdit {
		return false
	}
	return e.kind == releaseEdit || e.rolls != nodepool.No
}

// downgradeToUnknown changes the selected effects from Yes to Unknown, because they may only revert an
// edit that the operator never applied.
func downgradeToUnknown(effects []effect, applies func(effect) bool) []effect {
	return lists.Map(effects, func(e effect) effect {
		if e.rolls == nodepool.Yes && applies(e) {
			return e.revised(nodepool.Unknown, mayOnlyRestore)
		}
		return e
	})
}

// payloadPending returns whether the base requests another payload than the deployed one. A refused
// release does not count, because releaseEffects handles it.
func (p *pool) payloadPending() nodepool.Answer {
	switch {
	// If the reconcile gets far enough to update its conditions, they show the answer.
	case p.failingStepInBase().ReportsUpdates():
		return p.explainedBase().WillWrite()
	case !p.stoppedByNonConfigField():
		return nodepool.Unknown // the mistake itself may be an edit of the payload
	case p.poolEditedWhileStopped(), p.referencedObjectsEditedWhileStopped(), p.mayHaveUndeployedConfig():
		return nodepool.Unknown
	}
	return nodepool.No
}
