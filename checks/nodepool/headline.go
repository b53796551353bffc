package nodepool

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// Headline summarizes an explained pool in a few sentences: what blocks the operator, what the rollout
// state means, the health of the machines, and how recent this information is.
func (p *Pool) Headline() string {
	text := p.stateSentence()
	if block, ok := p.Blocked(); ok && block.Holds() { // it will stop the next reconcile too
		text = "Blocked: " + block.describe(explainedOperator) + ", and nothing rolls until the cause is fixed. After that: " + text
	} else if ok {
		text = capitalize(block.describe(explainedOperator)) + "; the pool has been edited since, so the next reconcile may succeed. " + text
	}

	text = strings.TrimSpace(text + " " + health.Headline(p.Health().Assessment))

	return text + p.pauseSuffix() + p.freshnessSuffix()
}

func (p *Pool) pauseSuffix() string {
	switch {
	case !p.Paused() || p.Deleting():
		return ""
	case p.Outdated == No && p.Rollout.Active == No:
		return " A change to the machine template would not show until the pool is unpaused."
	}
	return " None of this happens until the pool is unpaused."
}

// freshnessSuffix warns that the state may be out of date.
func (p *Pool) freshnessSuffix() string {
	lastReconcile := p.Pass
	switch {
	case p.Ended():
		return "" // a deleted or unsupported pool has no rollout state that could be stale
	case lastReconcile.laterEdit() != "":
		return " " + capitalize(lastReconcile.laterEdit()) + "."
	case p.usesLastReconcile:
		return " This is the state as of the operator's last reconcile" + lastReconcile.timeSuffix() + "."
	}
	return ""
}

func capitalize(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

func (p *Pool) stateSentence() string {
	if p.hasNoSecretsYet && !p.Ended() {
		return "The pool gets its first Secrets and machines."
	}

	switch p.State {
	case Steady, Settled:
		return p.steadySentence()
	case ManagementDrift:
		return fmt.Sprintf("No node rolls: only HyperShift itself changed the payload, and the operator keeps the pool on payload %s.", hashText(p.EffectiveHash))
	case CompletedDrift:
		return p.completedDriftSentence()
	case Undetermined:
		return p.undeterminedSentence()
	case Deleting:
		return "" // Headline adds the health assessment, which describes the deletion
	case Unsupported:
		return "The HyperShift operator has a newer design that rollout-pin does not support."
	}
	return p.rolloutSentence()
}

func (p *Pool) steadySentence() string {
	hash := hashText(p.EffectiveHash)
	switch {
	case p.Rollout.Active == Yes:
		return fmt.Sprintf("Machines are rolling back to payload %s of the last completed rollout, although no condition shows an update.", hash)
	case p.WorkloadExists == No && p.Automated:
		return fmt.Sprintf("No change was requested, but %s is missing: the next reconcile recreates it with payload %s.", p.WorkloadName(), hash)
	case p.Health().Headline() != "", p.hasWorkLeft():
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

// rolloutSentence describes a requested change, starting with what the next reconcile writes to the
// workload (the pool's MachineDeployment or MachineSet).
func (p *Pool) rolloutSentence() string {
	targetPayload := hashText(p.EffectiveHash)
	writesWorkload := p.WillWrite()
	workloadLost := p.Hashes.Completed.Set() && p.WorkloadExists == No
	backToCompleted := p.State == WillRoll && p.Outdated == No
	switch {
	case !p.Automated: // the operator manages no machines on this platform
		return "A change was requested. HyperShift manages no machines on this platform, so the next reconcile only records the change."
	case p.State == SupersededRollout:
		return fmt.Sprintf("A newer change supersedes the rollout to %s: the next reconcile switches to payload %s.", p.Hashes.Deployed.Value, targetPayload)
	case writesWorkload == Yes && p.Hashes.Deployed.Is(p.EffectiveHash):
		return fmt.Sprintf("The rollout to payload %s continues; the next reconcile only writes the version to %s.", targetPayload, p.WorkloadName())
	case p.State == WillRoll && workloadLost:
		return fmt.Sprintf("%s is missing: the next reconcile recreates it with payload %s.", p.WorkloadName(), targetPayload)
	case backToCompleted && writesWorkload == Yes:
		return fmt.Sprintf("A change was reverted: the next reconcile rolls the nodes back from payload %s to %s, which the last completed rollout delivered.", hashText(p.Hashes.Deployed.Value), targetPayload)
	case p.Gates.PlatformTemplate == Yes && writesWorkload != Yes:
		return "The machine template changes: the next reconcile switches to the new template and the nodes roll; their payload stays " + targetPayload + "."
	case writesWorkload == Yes:
		return fmt.Sprintf("A change was requested%s: the next reconcile creates payload %s, and the nodes roll to it.", p.changeText(), targetPayload)
	case writesWorkload == Unknown:
		return "A change was requested, but the input does not show the rollout's progress."
	}
	return p.runningRolloutSentence(targetPayload)
}

// runningRolloutSentence describes a rollout whose payload the workload already has.
func (p *Pool) runningRolloutSentence(targetPayload string) string {
	switch {
	case p.Rollout.Complete == Yes:
		return fmt.Sprintf("The rollout to payload %s is complete, but the NodePool does not record that yet.", targetPayload)
	case p.State == AdoptedRollout:
		return fmt.Sprintf("The operator adopted a rollout that an older operator started: the nodes continue rolling to payload %s.", targetPayload)
	case p.State == ContinuedRollout:
		return fmt.Sprintf("The rollout to payload %s continues; a newer change that HyperShift itself made waits for the next rollout.", targetPayload)
	}

	if p.Outdated == No {
		return fmt.Sprintf("The pool should keep payload %s of the last completed rollout, so either a change was reverted, or the machine template changed.", targetPayload)
	}

	requested := p.Versions.Requested
	completed := p.Versions.Completed
	bothSet := requested.Set() && completed.Set()
	if bothSet && requested.Value != completed.Value {
		targetPayload += " of release " + requested.Value
	}
	return fmt.Sprintf("The nodes are rolling to payload %s.", targetPayload)
}

// changeText names the kind of the requested change in parentheses, or returns "" if that is unclear.
func (p *Pool) changeText() string {
	keepsVersionAndConfig := p.Gates.Version == No && p.Gates.Config == No
	switch {
	case p.Gates.Version == Yes && p.Versions.Requested.Known:
		return " (release " + p.Versions.Requested.Value + ")"
	case p.Gates.Version == No && p.Gates.Config == Yes:
		return " (configuration)"
	case keepsVersionAndConfig && p.Gates.Revert == Yes:
		return " (an earlier change was reverted)"
	}
	return ""
}
