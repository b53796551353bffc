package nodepool

import "fmt"

// rolloutSentence describes a requested change of a NodePool, for the first line of its report. A change
// has three stages, and the sentence says which comes next:
//
//  1. The HyperShift operator writes a new ignition payload, named by its hash, to the pool's workload:
//     its MachineDeployment or MachineSet.
//  2. The nodes roll to that payload, which is now the deployed one.
//  3. The operator records it on the NodePool as completed.
func (p *Pool) rolloutSentence() string {
	targetPayload := hashText(p.EffectiveHash)
	writesWorkload := p.WillWrite()
	workloadLost := p.Hashes.Completed.Set() && p.WorkloadExists == No
	specMatchesLastCompletion := p.Outdated == No
	reverted := p.State == WillRoll && specMatchesLastCompletion
	switchesTemplate := p.Gates.PlatformTemplate == Yes
	switch {
	case !p.ManagesMachines:
		return "A change was requested. HyperShift manages no machines on this platform, so the next reconcile only records the change."
	case p.State == SupersededRollout:
		return fmt.Sprintf("A newer change supersedes the rollout to %s: the next reconcile switches to payload %s.", p.Hashes.Deployed.Value, targetPayload)
	case writesWorkload == Yes && p.Hashes.Deployed.Is(p.EffectiveHash):
		return fmt.Sprintf("The rollout to payload %s continues; the next reconcile only writes the version to %s.", targetPayload, p.WorkloadName())
	case p.State == WillRoll && workloadLost:
		return fmt.Sprintf("%s is missing: the next reconcile recreates it with payload %s.", p.WorkloadName(), targetPayload)
	case reverted && writesWorkload == Yes && p.UpgradeType == "InPlace" && p.Hashes.Completed.Is(p.EffectiveHash):
		return fmt.Sprintf("A change was reverted: the next reconcile returns to payload %s, but HyperShift does not restore the nodes that it has updated in place.", targetPayload)
	case reverted && writesWorkload == Yes:
		return fmt.Sprintf("A change was reverted: the next reconcile rolls the nodes back from payload %s to %s, which the last completed rollout delivered.", hashText(p.Hashes.Deployed.Value), targetPayload)
	case switchesTemplate && writesWorkload != Yes:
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

	if p.Outdated == No { // The spec matches the last completed rollout.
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
	writesFor := p.Gates // the reasons for which the next reconcile writes the workload
	keepsVersionAndConfig := writesFor.Version == No && writesFor.Config == No
	switch {
	case writesFor.Version == Yes && p.Versions.Requested.Known:
		return " (release " + p.Versions.Requested.Value + ")"
	case writesFor.Version == No && writesFor.Config == Yes:
		return " (configuration)"
	case keepsVersionAndConfig && writesFor.Revert == Yes:
		return " (an earlier change was reverted)"
	}
	return ""
}
