package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var healthyRemediated = Rule{Meta: model.Meta{
	ID: "rollout/healthy-remediated", Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessRolled,
	Title: "A MachineHealthCheck would replace healthy machines",
	Why: "Two mistakes make a MachineHealthCheck treat every machine as unhealthy. " +
		"The first is to list a condition with the status that a healthy node has, such as DiskPressure with the status False, or an expression in unhealthyExpressions that is true for such a node. " +
		"The second is to put the annotation " + compare.RemediateAnnotation + " into a pool's template, from which Cluster API copies it to every Machine. " +
		"The replacements count as unhealthy too. Machines are then replaced without end, or the MachineHealthCheck reaches its limit of unhealthy machines and stops repairing any machine.",
	Fix: "In the MachineHealthCheck, give each unhealthy condition the status that indicates a fault, such as True for DiskPressure or False for Ready. " +
		"If a pool's template has the annotation " + compare.RemediateAnnotation + ", remove the annotation from the template. To replace all machines of a pool, set rollout.after instead.",
	Source: "the MachineHealthCheck controller of Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{sample.HealthCheck("DiskPressure")}, []string{sample.HealthCheck("Ready")}),
	Passes: sample.Update([]string{sample.HealthCheck("NodeReady")}, []string{sample.HealthCheck("Ready")}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for _, o := range change.New.All() {
		if !compare.IsRelevantKind(o.GroupKind()) || !change.Selects(o) {
			continue
		}
		for _, t := range change.NewRemediationTriggers(o) {
			out.Report(model.Finding{
				Message: t.Why + ", so a MachineHealthCheck would treat every machine as unhealthy",
				Object:  o.Ref(), Subject: t.Path(), Field: t.Path(), Position: o.At(t.Value),
				Fix: &model.Fix{Description: t.Advice},
			})
		}
	}
}}
