package pools

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// configCauses returns the edits that probably changed the ignition payload of a NodePool's nodes.
// HyperShift records only hashes of the payload, and not what changed in it. For a few fields of the
// HostedCluster, those hashes prove a change. Other edits are recognized by their time in managedFields:
// a ConfigMap that was written just as the rollout started is taken to be its cause.
func configCauses(p *nodepool.Pool, updatingConfig nodepool.Condition) []Cause {
	proven := changedClusterFields(p)
	if !showsUpdate(updatingConfig) && len(proven) > 0 {
		return proven // an edit of the NodePool or its ConfigMaps would have set the condition
	}

	writes := poolConfigWrites(p, updatingConfig)
	if len(proven) == 0 {
		writes = append(writes, clusterConfigWrites(p)...)
	}
	starts := rolloutStarts(p, updatingConfig)
	likely := slices.Concat(proven, editsNear(writes, starts, operatorReactionTime))
	// A new release changes the payload too, and the caller has listed it already.
	explainedByRelease := changesRelease(p) && rollsOnAnyPayloadChange(p)
	if len(likely) > 0 || explainedByRelease {
		return likely
	}
	if possible := lessLikelyEdits(writes, starts); len(possible) > 0 {
		return possible
	}
	return causesWithoutRecordedEdit(p, updatingConfig)
}

// lessLikelyEdits returns the writes to which the operator may have reacted late, or else those after the
// start. managedFields keeps only a manager's last write, so a later write can hide the real edit.
func lessLikelyEdits(writes []Cause, starts []time.Time) []Cause {
	if near := editsNear(writes, starts, slowOperatorReactionTime); len(near) > 0 {
		return near
	}
	return lists.Filter(writes, func(c Cause) bool { return len(starts) > 0 && parseTime(c.By.At).After(starts[0]) })
}

// rolloutStarts returns the times at which the operator reacted to the change, the earliest first: it set
// UpdatingConfig, and created a MachineSet and a user data Secret for the new payload. If the input
// shows none of these, the operator's last recorded activity stands in.
func rolloutStarts(p *nodepool.Pool, updatingConfig nodepool.Condition) []time.Time {
	hashOnNodes := p.Hashes.Completed
	hashInMachineDeployment := p.Hashes.Deployed
	hashOfMaintainedSecrets := p.EffectiveHash

	var starts []time.Time
	if showsUpdate(updatingConfig) {
		starts = append(starts, updatingConfig.Changed)
	}
	if hashInMachineDeployment.Set() && !hashOnNodes.Is(hashInMachineDeployment.Value) {
		for _, machineSet := range p.Revisions {
			if machineSet.Hash == hashInMachineDeployment.Value {
				starts = append(starts, createdAt(machineSet.Object))
			}
		}
	}
	if secret, ok := p.Secret(nodepool.UserDataSecret, hashOfMaintainedSecrets); ok && !hashOnNodes.Is(hashOfMaintainedSecrets) {
		starts = append(starts, secret.Created)
	}
	if len(starts) == 0 {
		starts = append(starts, p.Pass.At)
	}
	starts = slices.DeleteFunc(starts, time.Time.IsZero)
	slices.SortFunc(starts, time.Time.Compare)
	return starts
}

// payloadPath is the Path of a Cause that is a new payload, and no field. Scripts match it in JSON reports.
const payloadPath = "ignition payload"

// causesWithoutRecordedEdit names the new payload itself as the cause, preceded by an upgrade of the
// operator if the health assessment found one.
func causesWithoutRecordedEdit(p *nodepool.Pool, updatingConfig nodepool.Condition) []Cause {
	c := Cause{Cause: rollout.Cause{Path: payloadPath, Position: p.Object.At(updatingConfig.Value)}}
	deployed := p.Hashes.Deployed
	completed := p.Hashes.Completed
	if deployed.Set() && deployed.Value != completed.Value {
		c.From = completed.Value
		c.To = deployed.Value
	}

	for _, link := range p.Health().Assessment.Chain {
		if link.Reason == "ControllerUpgraded" {
			return []Cause{{Cause: rollout.Cause{Path: wording.OperatorUpgrade, Position: link.Object.At(link.Object.Get("spec"))}}, c}
		}
	}
	return []Cause{c}
}
