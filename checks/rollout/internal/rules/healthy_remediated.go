package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var healthyRemediated = Rule{Meta: model.Meta{
	ID: "rollout/healthy-remediated", Severity: model.Error,
	Title:  "A health check would replace healthy machines",
	Why:    "A MachineHealthCheck compares conditions as they are written, and always remediates a Machine with the " + compare.RemediateAnnotation + " annotation, which a template hands to every Machine without a rollout. All machines then count as unhealthy, and so do their replacements. They are replaced without end, or a limit on unhealthy machines stops all remediation.",
	Fix:    "List the status that the condition has on a broken node. Put the annotation on a single Machine; to replace all, use rollout.after.",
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
				Message: t.Why + ", so a MachineHealthCheck takes every machine for unhealthy",
				Object:  o.Ref(), Subject: t.Path(), Field: t.Path(), Position: o.At(t.Value),
			})
		}
	}
}}
