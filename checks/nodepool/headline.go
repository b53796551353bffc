package nodepool

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/ordinary"
)

// Headline summarizes an explained pool in a few sentences: what blocks the operator, what the rollout
// state means, the health of the machines, and how recent this information is.
func (p *Pool) Headline() string {
	text := p.blockPrefix() + p.stateSentence() + " " + p.Health().Assessment.Headline
	return strings.TrimSpace(text) + p.pauseSuffix() + p.freshnessSuffix()
}

// blockPrefix names the error that stops the operator's reconcile, such as an invalid release image.
func (p *Pool) blockPrefix() string {
	block, isBlocked := p.Blocked()
	if !isBlocked {
		return ""
	}
	cause := block.describe(explainedOperator)
	if block.Holds() { // It stops the next reconcile.
		return "Blocked: " + cause + ", and nothing rolls until " + p.endOfBlock(block) + ". After that: "
	}
	return capitalize(cause) + "; the pool has been edited since, so the next reconcile may succeed. "
}

func (p *Pool) pauseSuffix() string {
	switch {
	case !p.Paused() || p.Deleting():
		return ""
	case p.MayLoseWaitingEdit():
		return " " + LostEditWarning
	case p.Outdated == No && p.Rollout.Active == No: // no change is requested or rolling out
		return " A change to the machine template would not show until the pool is unpaused."
	}
	return " None of this happens until the pool is unpaused."
}

// freshnessSuffix warns that the state may be out of date.
func (p *Pool) freshnessSuffix() string {
	lastReconcile := p.Pass
	switch {
	case p.IsDeletingOrUnsupported():
		return "" // a deleted or unsupported pool has no rollout state that could be stale
	case lastReconcile.laterEdit() != "":
		return " " + capitalize(lastReconcile.laterEdit()) + "."
	case p.usesLastReconcile:
		return " This is the state as of the operator's last reconcile" + lastReconcile.timeSuffix() + "."
	}
	return ""
}

func capitalize(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// stateSentence says which ignition payload the nodes have or get. Payloads are named by their hash.
// EffectiveHash is the one whose Secrets the HyperShift operator maintains, and Hashes.Deployed is the one
// that new machines boot with.
func (p *Pool) stateSentence() string {
	if p.hasNoSecretsYet && !p.IsDeletingOrUnsupported() {
		return "The pool gets its first Secrets and machines."
	}

	switch p.State {
	case Steady, Settled:
		return p.steadySentence()
	case ManagementDrift:
		return fmt.Sprintf("No node rolls: the operator sees no edit behind its newest payload, and keeps the pool on payload %s.", hashText(p.EffectiveHash))
	case CompletedDrift:
		return p.completedDriftSentence()
	case Undetermined:
		if ordinary.IsRollout(p.Candidates) {
			return p.rolloutSentence()
		}
		return p.undeterminedSentence()
	case Deleting:
		return "" // Headline adds the health assessment, which describes the deletion
	case Unsupported:
		return "The HyperShift operator has a newer design that rollout-pin does not support."
	}
	return p.rolloutSentence()
}

// steadySentence is for a pool whose spec asks for what its last completed rollout delivered.
func (p *Pool) steadySentence() string {
	hash := hashText(p.EffectiveHash)
	switch {
	case p.Rollout.Active == Yes:
		return fmt.Sprintf("Machines are rolling back to payload %s of the last completed rollout, although no condition shows an update.", hash)
	case p.WorkloadExists == No && p.ManagesMachines: // its MachineDeployment or MachineSet is gone
		return fmt.Sprintf("No change was requested, but %s is missing: the next reconcile recreates it with payload %s.", p.WorkloadName(), hash)
	case p.Health().Headline() != "", p.hasWorkLeft(): // "Nothing is pending" would contradict the health
		return fmt.Sprintf("The nodes have the newest payload, %s.", hash)
	}
	return fmt.Sprintf("Nothing is pending: the nodes have the newest payload, %s.", hash)
}

func (p *Pool) completedDriftSentence() string {
	if !p.Hashes.Deployed.Set() {
		return fmt.Sprintf("No node rolls: the operator would now generate another payload, but keeps %s of the last completed rollout, because none is deployed.", hashText(p.EffectiveHash))
	}
	return fmt.Sprintf("New machines get payload %s, but the operator refreshes only the Secrets of %s, which the last completed rollout delivered.", p.Hashes.Deployed.Value, hashText(p.EffectiveHash))
}

func (p *Pool) undeterminedSentence() string {
	text := fmt.Sprintf("The pool's Secrets are in one of %d states: %s.", len(p.Candidates), JoinStates(p.Candidates))
	if p.isNew() {
		text = "The pool is getting its first machines. " + text
	} else if p.Rollout.Active == Yes {
		text = p.upgradeText() + text
	}

	if p.EffectiveHash != "" {
		text += " In each of them the operator maintains the Secrets of payload " + p.EffectiveHash + "."
	}
	return text
}

// upgradeText names the requested and the completed release. It returns "" if they are equal or
// unknown.
func (p *Pool) upgradeText() string {
	from := p.Versions.Completed
	to := p.Versions.Requested
	if !from.Set() || !to.Known {
		return ""
	}
	if from.Value == to.Value {
		return ""
	}
	return fmt.Sprintf("Release %s was requested to replace %s. ", to.Value, from.Value)
}
