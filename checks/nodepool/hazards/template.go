package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const templateTrue = `  - {type: UpdatingPlatformMachineTemplate, status: "True", reason: AsExpected, message: "Target template: workers-9c8f11aa", observedGeneration: 4}
`

var templateRollsOldPayload = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/template-rolls-old-payload", Severity: model.Warning,
	Title:  "A machine template change rolls nodes that keep the old payload",
	Why:    "The operator updates the machine template independently of the bootstrap reference. While a management-side change is deferred, every node is replaced but still boots with the old payload.",
	Fix:    "If the new management content is desired as well, make a configuration or version change together with the template change.",
	Source: "NodePool Rollout State Machine, CAPI Propagation; ManagementDrift",
	Fails: example("", samplePool+sampleWorkload, "ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift",
		"  - {type: UpdatingVersion", templateTrue+"  - {type: UpdatingVersion"),
	Passes: example("", samplePool+sampleWorkload, "ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || p.State != nodepool.ManagementDrift {
		return
	}
	at, answer := templateChange(p)
	switch answer {
	case nodepool.Yes:
		out.Report(resting(p, finding(p, p.Object, at, "a machine template change rolls the nodes during management drift: the new ones still boot with the old payload "+p.EffectiveHash)))
	case nodepool.Unknown:
		out.Skip(lackTemplate(p))
	}
}}

// templateChange tells whether the machine template is being changed: the
// condition says so, or the workload names another one than the completed one.
func templateChange(p *nodepool.Pool) (model.Value, nodepool.Answer) {
	if c, ok := p.Current(nodepool.UpdatingTemplate); ok {
		return c.Value, nodepool.AnswerOf(c.True())
	}
	completed, ok := p.Object.Annotation(nodepool.AnnotationTemplate)
	if ok && completed != "" && p.Workload != nil && p.Workload.Template != "" && (completed != p.Workload.Template || !p.Paused()) {
		return p.Object.Get("metadata", "annotations", nodepool.AnnotationTemplate), nodepool.AnswerOf(completed != p.Workload.Template)
	}
	if _, ok := p.Conditions.Get(nodepool.UpdatingTemplate); ok || len(p.Conditions) == 0 || p.Paused() {
		return model.Value{}, nodepool.Unknown
	}
	return model.Value{}, nodepool.No
}

func lackTemplate(p *nodepool.Pool) model.NotEvaluated {
	if !p.Paused() {
		return lackConditions(p)
	}
	return lack(p, "conditions", "while the pool is paused, no condition shows whether the machine template changed", "read the NodePool again after the pause")
}

var templateOnlyRollout = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/template-only-rollout", Severity: model.Info,
	Title:  "Only the machine template differs",
	Why:    "Nodes roll because of the platform part of the pool (instance type, disks). Payload, secrets and version stay, so UpdatingConfig and UpdatingVersion remain False.",
	Fix:    "Nothing.",
	Source: "HyperShift condition UpdatingPlatformMachineTemplate",
	Fails:  example("", samplePool+sampleWorkload, "  - {type: UpdatingVersion", templateTrue+"  - {type: UpdatingVersion"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.Ended() || !p.Automated || p.Outdated != nodepool.No || p.State == nodepool.ManagementDrift || p.State == nodepool.Undetermined {
		return
	}
	at, answer := templateChange(p)
	switch answer {
	case nodepool.Yes:
		out.Report(resting(p, finding(p, p.Object, at, "only the machine template differs: nodes roll, no secret changes")))
	case nodepool.Unknown:
		out.Skip(lackTemplate(p))
	}
}}
