package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var templateRollsOldPayload = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/template-rolls-old-payload", Severity: model.Warning,
	Title: "A new machine template replaces the nodes, but a postponed change of their ignition payload is not delivered",
	Why: "From v0.1.87, the HyperShift operator postpones changes that HyperShift itself makes to the nodes' ignition payload, such as a new HAProxy image. " +
		"A change of the machine template, such as a new instance type, does not end that postponement. " +
		"Every node is replaced, but the new nodes still boot with the old configuration.",
	Fix:    "To deliver the postponed change in the same rollout, change the NodePool's configuration or release together with its machine template.",
	Source: "NodePool Rollout State Machine, CAPI Propagation; ManagementDrift",
	Fails: example("", samplePool+sampleWorkload, "ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift",
		"  - {type: UpdatingVersion", updatingTemplateCondition+"  - {type: UpdatingVersion"),
	Passes: example("", samplePool+sampleWorkload, "ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.IsDeletingOrUnsupported() || p.State != nodepool.ManagementDrift {
		return
	}

	at, answer := templateChange(p)
	switch answer {
	case nodepool.Yes:
		out.Report(markAssumed(p, newFinding(p, p.Object, at, "a new machine template rolls the nodes, but the new nodes still get the old payload "+p.EffectiveHash+
			". HyperShift has since generated a newer payload, for example after an operator upgrade. The nodes get the newer one only in a second rollout, when you next edit the NodePool's configuration or its release image")))
	case nodepool.Unknown:
		out.Skip(missingTemplateStatus(p))
	}
}}
