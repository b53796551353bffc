package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var inPlaceFailure = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/inplace-failed", Severity: model.Error,
	Title: "The in-place upgrade of a NodePool has failed",
	Why: "HyperShift could not upgrade one of the pool's nodes in place. " +
		"The NodePool's conditions UpdatingConfig and UpdatingVersion then become False, so the upgrade looks complete although it is not.",
	Fix: "Fix the error that the message quotes. A correction of the pool's configuration or release does not reach a node that has failed, " +
		"so then set the annotation machineconfiguration.openshift.io/state to Done on all Nodes of the pool, and allow five minutes. The upgrade continues, and drains and reboots each node.",
	Source: "HyperShift in-place upgrades, reason InplaceUpgradeFailed",
	Fails: example("", samplePool+sampleWorkload, "kind: MachineDeployment", "kind: MachineSet", "  platform: {type: Azure}", "  platform: {type: Azure}\n  management: {upgradeType: InPlace}",
		"nodePoolTargetRolloutConfig: 9db67280", "nodePoolUpgradeInProgressFalse: 'node worker-1: disk full'"),
	Passes: example("", samplePool+sampleWorkload, "kind: MachineDeployment", "kind: MachineSet", "  platform: {type: Azure}", "  platform: {type: Azure}\n  management: {upgradeType: InPlace}"),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	failures := p.Health().Ruled(health.UpdateMachines)
	for _, failure := range failures {
		f := p.Health().Finding(failure, "the in-place upgrade failed: "+nodepool.Quoted(failure.Message))
		f.Subject = p.WorkloadName()
		f.Fix = &model.Fix{Description: fix.InPlaceFailed(p.Name)}
		out.Report(f)
	}

	if len(failures) > 0 || p.UpgradeType != "InPlace" {
		return
	}
	if p.Workload == nil && !p.Has.Workload {
		out.Skip(missingWorkload(p))
	}
})}
