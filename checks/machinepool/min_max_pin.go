package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolMinMaxPin() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/min-max-pin", Severity: model.Warning,
			Title: "A fixed pool does not follow replicas",
			Why: "A group that ignores its desired count follows var.replicas only if both its minimum and maximum size are set to it while " +
				"autoscaling is off. var.autoscaling.min and max are 0 in that mode, so using them directly scales the pool to zero.",
			Fix:    "min_size = var.autoscaling.enabled ? var.autoscaling.min : var.replicas, and max_size alike.",
			Source: "CAPTF MachinePool role, Module note",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				"var.autoscaling.enabled ? var.autoscaling.min : var.replicas", "var.autoscaling.min",
				"var.autoscaling.enabled ? var.autoscaling.max : var.replicas", "var.autoscaling.max")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			b := in.boundsOf(pool)
			if b.lacksRequiredPin() {
				out.Report(in.boundsFinding(pool, b))
			}
		}),
	}
}
