package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolIgnoreWithoutScaler() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/ignore-without-scaler", Severity: model.Warning,
			Title: "var.replicas has no effect while autoscaling is off",
			Why: "The Cluster API Terraform provider (CAPTF) passes spec.replicas of the MachinePool to the module in var.replicas. If the scaling " +
				"group lists its number of instances in ignore_changes, another resource must set the group's size while autoscaling is off. " +
				"Otherwise, changing spec.replicas has no effect.",
			Fix: "On Azure, create the azurerm_monitor_autoscale_setting even while autoscaling is off, and set its minimum, maximum and default to var.replicas in " +
				"that case. On Google Cloud, remove target_size from ignore_changes, and set it to null while autoscaling is on. On other clouds, " +
				"declare one scaling group for a fixed size and another for autoscaling, and let var.autoscaling.enabled decide which one is " +
				"created. Use ignore_changes only in the autoscaled group.",
			Source: "CAPTF MachinePool role",
			Fails: model.Example{Args: lintArgs, Files: azurePool(
				"resource \"azurerm_monitor_autoscale_setting\" \"scale\" {\n", "resource \"azurerm_monitor_autoscale_setting\" \"scale\" {\n  count               = var.autoscaling.enabled ? 1 : 0\n")},
			Passes: model.Example{Args: lintArgs, Files: azurePool()},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			if in.boundsOf(pool).nothingSetsSize() {
				f := newFinding(pool.RangeOf("lifecycle"), pool.Address(),
					"changing spec.replicas of the MachinePool has no effect while autoscaling is off, because no other resource then sets "+
						"the size of %s, and Terraform ignores changes to the group's own size argument", pool.Address())
				advice := switchableAutoscalingAdvice(pool)
				if in.groupWhileAutoscaled(pool) == nil {
					advice = "take " + typeFacts(pool).Size.Argument + " out of ignore_changes, because this scaling group is never autoscaled"
				}
				out.Report(withAdvice(f, advice))
			}
		}),
	}
}
