package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var templateRollsOldPayload = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/template-rolls-old-payload", Severity: model.Warning,
	Title:  "A machine template change rolls nodes that keep the old payload",
	Why:    "The operator updates the machine template independently of the bootstrap reference. While a management-side change is deferred, every node is replaced but still boots with the old payload.",
	Fix:    "If the new management content is desired as well, make a configuration or version change together with the template change.",
	Source: "NodePool Rollout State Machine, CAPI Propagation; ManagementDrift",
	Fails: example("", samplePool+sampleWorkload, "ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift",
		"  - {type: UpdatingVersion", updatingTemplateCondition+"  - {type: UpdatingVersion"),
	Passes: example("", samplePool+sampleWorkload, "ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || p.State != nodepool.ManagementDrift {
		return
	}

	at, answer := templateChange(p)
	switch answer {
	case nodepool.Yes:
		out.Report(markAssumed(p, newFinding(p, p.Object, at, "a machine template change rolls the nodes during management drift: the new ones still boot with the old payload "+p.EffectiveHash)))
	case nodepool.Unknown:
		out.Skip(missingTemplateStatus(p))
	}
}}
