package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var templateOnlyRollout = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/template-only-rollout", Severity: model.Info,
	Title: "The nodes of a NodePool roll only because its machine template changed",
	Why: "An edit of the NodePool's platform settings, such as the instance type or the disks, gives the pool a new machine template and rolls its nodes. " +
		"The OpenShift version and the ignition payload stay the same, so the conditions UpdatingConfig and UpdatingVersion remain False during this rollout.",
	Fix:    "You do not need to do anything. To follow the rollout, watch the condition UpdatingPlatformMachineTemplate.",
	Source: "HyperShift condition UpdatingPlatformMachineTemplate",
	Fails:  example("", samplePool+sampleWorkload, "  - {type: UpdatingVersion", updatingTemplateCondition+"  - {type: UpdatingVersion"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.IsDeletingOrUnsupported() || !p.ManagesMachines {
		return
	}

	mayDrift := p.State == nodepool.ManagementDrift || p.State == nodepool.Undetermined
	if p.Outdated != nodepool.No || mayDrift {
		return
	}

	at, answer := templateChange(p)
	switch answer {
	case nodepool.Yes:
		out.Report(markAssumed(p, newFinding(p, p.Object, at, "the nodes roll because the machine template changed (for example, the instance type); their payload and its Secrets stay the same")))
	case nodepool.Unknown:
		out.Skip(missingTemplateStatus(p))
	}
}}
