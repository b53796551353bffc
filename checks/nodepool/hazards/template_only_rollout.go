package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var templateOnlyRollout = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/template-only-rollout", Severity: model.Info,
	Title:  "Only the machine template differs",
	Why:    "Nodes roll because of the platform part of the pool (instance type, disks). Payload, secrets and version stay, so UpdatingConfig and UpdatingVersion remain False.",
	Fix:    "Nothing.",
	Source: "HyperShift condition UpdatingPlatformMachineTemplate",
	Fails:  example("", samplePool+sampleWorkload, "  - {type: UpdatingVersion", updatingTemplateCondition+"  - {type: UpdatingVersion"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || !p.Automated {
		return
	}

	mayDrift := p.State == nodepool.ManagementDrift || p.State == nodepool.Undetermined
	if p.Outdated != nodepool.No || mayDrift {
		return
	}

	at, answer := templateChange(p)
	switch answer {
	case nodepool.Yes:
		out.Report(markAssumed(p, newFinding(p, p.Object, at, "only the machine template differs: nodes roll, no secret changes")))
	case nodepool.Unknown:
		out.Skip(missingTemplateStatus(p))
	}
}}
