package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolIgnoreWithoutScaler() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/ignore-without-scaler", Severity: model.Warning,
			Title: "replicas has no effect while autoscaling is off",
			Why: "The group ignores its desired count, and nothing else sets its size while autoscaling is off. A change to spec.replicas then does " +
				"nothing.",
			Fix:    "Keep an autoscale setting with its limits at var.replicas while autoscaling is off, or use two groups of which only one ignores its count.",
			Source: "CAPTF MachinePool role",
			Fails: model.Example{Args: lintArgs, Files: azurePool(
				"resource \"azurerm_monitor_autoscale_setting\" \"scale\" {\n", "resource \"azurerm_monitor_autoscale_setting\" \"scale\" {\n  count               = var.autoscaling.enabled ? 1 : 0\n")},
			Passes: model.Example{Args: lintArgs, Files: azurePool()},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			if in.boundsOf(pool).nothingSetsSize() {
				f := newFinding(pool.RangeOf("lifecycle"), pool.Address(),
					"%s ignores its desired count, and no other resource uses var.replicas while autoscaling is off: changing replicas has no effect", pool.Address())
				advice := switchableAutoscalingAdvice(pool)
				if in.groupWhileAutoscaled(pool) == nil {
					advice = "take " + pool.Row().Size.Argument + " out of ignore_changes: this group is never autoscaled"
				}
				out.Report(withAdvice(f, advice))
			}
		}),
	}
}
