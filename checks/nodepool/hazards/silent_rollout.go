package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var silentRollout = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/silent-rollout", Severity: model.Info,
	Title:  "Nodes roll while the conditions say that nothing is updating",
	Why:    "UpdatingConfig and UpdatingVersion compare the desired configuration with the completed one. They miss a revert, a template change, a change adopted from an older operator and a failed in-place upgrade. If the operator has no rollout hash, they also miss changes to the cluster's proxy or image configuration.",
	Fix:    "Watch the replica counters of the pool's MachineDeployment or MachineSet instead of the conditions.",
	Source: "NodePool Rollout State Machine, Comparing UpdatingConfig and ConfigUpdatePending",
	Fails:  example("", samplePool+sampleWorkload, "upToDateReplicas: 2", "upToDateReplicas: 1"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || !p.Automated {
		return
	}

	config, hasConfig := p.Conditions.Get(nodepool.UpdatingConfig)
	version, hasVersion := p.Conditions.Get(nodepool.UpdatingVersion)
	configIsFresh := hasConfig && p.Fresh(config)
	versionIsFresh := hasVersion && p.Fresh(version)
	switch {
	case !configIsFresh || !versionIsFresh:
		out.Skip(missingConditions(p))
	case !config.False() || !version.False(): // the conditions do show an update
	case p.Rollout.Active == nodepool.Unknown:
		out.Skip(missingWorkload(p))
	case p.Rollout.Active == nodepool.Yes:
		out.Report(newFinding(p, p.Object, config.Value, "nodes are being replaced or updated although UpdatingConfig and UpdatingVersion are False: "+likelySilentRolloutReason(p)))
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

	bothSet := hashes.Deployed.Set() && hashes.Completed.Set()
	switch {
	case p.Operator.Value == nodepool.GenerationA && p.Outdated != nodepool.No:
		return "the operator has no rollout hash, so a change to the cluster's proxy or image configuration affects only the full hash"
	case hashes.InProgress.Set(): // the pool still records a started rollout
		return "a change was reverted, and the nodes roll back to the completed configuration"
	case bothSet && hashes.Deployed.Value != hashes.Completed.Value:
		return "a rollout that was already running was absorbed into the baseline, or a change was reverted"
	}
	return "a change was reverted, or the workload itself was changed"
}
