package predict

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An effect normally comes from comparing the manifests with the base (the existing objects). That is
// wrong while the operator is paused or stopped by an error, because the base is not what the nodes have:
//
//	deployed   base                 manifests   the nodes
//	release A  release B, refused   release A   stay, although the release is edited
//	config A   config B, paused     config B    roll if the pause ends, although the config is not edited
//
// This file corrects the effects of a change that lets the operator continue. An edit is pending if the
// base has it, but it is not deployed.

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
	// An edit that was refused for its release, for example, may have changed spec.config at the same time.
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

// deployedVersion returns the release that the nodes were given. otherIsPending is true if the base
// requests another one, which the stopped or paused operator has not applied.
func (p *pool) deployedVersion() (version nodepool.Fact, otherIsPending bool) {
	if !p.baseHasStatus() {
		return p.oldVersion, false
	}
	operatorIsApplyingEdits := p.failingStepInBase() == reconcile.None && !p.basePool.Paused()
	if operatorIsApplyingEdits {
		return p.oldVersion, false
	}

	deployed := p.releaseOfNewMachines()
	if deployed == "" || p.oldVersion.Is(deployed) {
		return p.oldVersion, false
	}
	return nodepool.Fact{Value: deployed, Known: true}, true
}

// releaseOfNewMachines returns the release in the pool's MachineDeployment or MachineSet, or "" if unknown.
func (p *pool) releaseOfNewMachines() string {
	if deployment := p.basePool.Workload; deployment != nil {
		return deployment.Version
	}
	// status.version is the last completed release, which is the same unless an upgrade is running.
	if updating, _ := p.basePool.Conditions.Get(nodepool.UpdatingVersion); updating.False() {
		return p.before.Find("status", "version").Text()
	}
	return ""
}

// downgradeToUnknown changes the selected effects from Yes to Unknown, because they may only revert an
// edit that the operator never applied.
func downgradeToUnknown(effects []effect, applies func(effect) bool) []effect {
	return lists.Map(effects, func(e effect) effect {
		if e.rolls == nodepool.Yes && applies(e) {
			return e.withAnswer(nodepool.Unknown, mayOnlyRestore)
		}
		return e
	})
}
