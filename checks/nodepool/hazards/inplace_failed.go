package hazards

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

var inPlaceFailure = checks.Rule[*nodepool.Pool]{Meta: checks.Meta{
	ID: "nodepool/inplace-failed", Severity: checks.Error,
	Title:  "An in-place upgrade has failed",
	Why:    "The upgrader failed on a node. UpdatingConfig and UpdatingVersion then become False, so the upgrade looks complete although it is not.",
	Fix:    "Fix the error that the upgrader reports. It retries when the node is healthy.",
	Source: "HyperShift in-place upgrades, reason InplaceUpgradeFailed",
	Fails: example("", samplePool+sampleWorkload, "kind: MachineDeployment", "kind: MachineSet", "  platform: {type: Azure}", "  platform: {type: Azure}\n  management: {upgradeType: InPlace}",
		"nodePoolTargetRolloutConfig: 9db67280", "nodePoolUpgradeInProgressFalse: 'node worker-1: disk full'"),
	Passes: example("", samplePool+sampleWorkload, "kind: MachineDeployment", "kind: MachineSet", "  platform: {type: Azure}", "  platform: {type: Azure}\n  management: {upgradeType: InPlace}"),
}, Check: func(p *nodepool.Pool, out *checks.Sink) {
	if p.Ended() || p.UpgradeType != "InPlace" {
		return
	}
	if w := p.Workload; w != nil {
		if v := w.Object.Get("metadata", "annotations", nodepool.AnnotationInPlaceFailed); v.Text() != "" {
			f := finding(p, w.Object, v, "the in-place upgrade failed: "+nodepool.Quoted(v.Text()))
			f.Subject = p.WorkloadName()
			out.Report(f)
			return
		}
	}
	if c, ok := p.InPlaceFailure(); ok {
		f := finding(p, p.Object, c.Value, "the in-place upgrade failed: "+nodepool.Quoted(cmp.Or(c.Message, c.Reason)))
		f.Subject = p.WorkloadName()
		out.Report(f)
		return
	}
	if p.Workload == nil && !p.Has.Workload {
		out.Skip(lackWorkload(p))
	}
}}
