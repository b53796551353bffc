package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var silentRollout = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/silent-rollout", Severity: model.Info,
	Title: "The nodes of a NodePool roll although its conditions show no update",
	Why: "The conditions UpdatingConfig and UpdatingVersion only compare the NodePool's spec with the last completed rollout. " +
		"They stay False while nodes roll back after a revert, roll for a new machine template, or finish a rollout that an older HyperShift operator started. " +
		"They are also False after an in-place upgrade has failed and, before HyperShift v0.1.87, while a change of the HostedCluster's proxy or image configuration rolls out. " +
		"A script that waits for these conditions then continues too early.",
	Fix:    "To follow a rollout, watch the replica counters of the pool's MachineDeployment or MachineSet instead of the NodePool's conditions.",
	Source: "NodePool Rollout State Machine, Comparing UpdatingConfig and ConfigUpdatePending",
	Fails:  example("", samplePool+sampleWorkload, "upToDateReplicas: 2", "upToDateReplicas: 1"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.IsDeletingOrUnsupported() || !p.ManagesMachines {
		return
	}

	config, hasConfig := p.Conditions.Get(nodepool.UpdatingConfig)
	version, hasVersion := p.Conditions.Get(nodepool.UpdatingVersion)
	configIsFresh := hasConfig && p.Fresh(config)
	versionIsFresh := hasVersion && p.Fresh(version)
	switch {
	case !configIsFresh || !versionIsFresh:
		out.Skip(missingConditions(p, nodepool.UpdatingConfig, nodepool.UpdatingVersion))
	case !config.False() || !version.False(): // the conditions do show an update
	case p.Rollout.Active == nodepool.Unknown:
		out.Skip(missingWorkload(p))
	case p.Rollout.Active == nodepool.Yes:
		out.Report(newFinding(p, p.Object, config.Value, "nodes are being replaced or updated although UpdatingConfig and UpdatingVersion are False. The likely reason is that "+likelySilentRolloutReason(p)))
	}
}}

func likelySilentRolloutReason(p *nodepool.Pool) string {
	hashes := p.Evidence.Hashes
	if _, failed := p.InPlaceFailure(); failed {
		return "an in-place upgrade failed"
	}
	if _, templateChanged := templateChange(p); templateChanged == nodepool.Yes {
		return "the machine template changed"
	}

	payloadMayBeOutdated := p.Outdated != nodepool.No
	recordsStartedRollout := hashes.InProgress.Set()
	// The MachineDeployment references another payload than the one that last reached all nodes.
	rollsToOtherPayload := hashes.Deployed.Set() && hashes.Completed.Set() && hashes.Deployed.Value != hashes.Completed.Value
	switch {
	case rollsOnEveryPayloadChange(p) && payloadMayBeOutdated:
		return "the HostedCluster's proxy or image configuration changed, which this HyperShift operator does not report in these conditions"
	case recordsStartedRollout:
		return "a change was reverted, and the nodes roll back to the configuration of the last completed rollout"
	case rollsToOtherPayload:
		return "an older HyperShift operator started the rollout, or that a change was reverted"
	}
	return "a change was reverted, or that someone edited " + p.WorkloadName() + " directly"
}
