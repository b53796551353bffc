package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// boundsFinding reports limits that keep a scaling group from following var.replicas while autoscaling
// is off. The usual mistake is max_size = var.autoscaling.max, which is then 0.
func (in *Input) boundsFinding(pool *flow.Node, limits fixedLimits) model.Finding {
	at := pool.Resource().Block.DefRange()
	problem := "are listed in ignore_changes"
	if len(limits.wrong) > 0 {
		at = limits.wrong[0].Attribute.NameRange
		problem = "do not equal var.replicas"
	}
	f := newFinding(at, pool.Address(),
		"while autoscaling is off, the minimum and maximum size of %s %s, and Terraform does not update the group's desired number of instances. "+
			"The pool therefore does not follow spec.replicas of the MachinePool", pool.Address(), problem)
	return withFix(f, limits.advice(), lists.FlatMap(limits.wrong, in.pinEdits))
}

func (limits fixedLimits) advice() string {
	var steps []string
	if len(limits.ignored) > 0 {
		steps = append(steps, "take "+lists.JoinWithAnd(limits.ignored)+" out of ignore_changes")
	}
	if len(limits.wrong) > 0 {
		names := lists.Map(limits.wrong, func(s flow.Setting) string { return s.Attribute.Name })
		steps = append(steps, "set "+lists.JoinWithAnd(lists.Distinct(names))+" to var.replicas while autoscaling is off")
	}
	return strings.Join(steps, ", and ")
}

// pinEdits makes a limit in the root module that is var.autoscaling.min or max fall back to
// var.replicas.
func (in *Input) pinEdits(s flow.Setting) []model.Edit {
	if inRootModule := s.Root; s.Expr == nil || !inRootModule {
		return nil
	}
	file := in.fileOf(s.Attribute.NameRange)
	if file == nil || file.JSON {
		return nil
	}
	text := string(s.Expr.Range().SliceBytes(file.Source))
	if text != "var.autoscaling.min" && text != "var.autoscaling.max" {
		return nil
	}
	return []model.Edit{fix.Replace(s.Expr.Range(), "var.autoscaling.enabled ? "+text+" : var.replicas")}
}

// switchableAutoscalingAdvice says how a group without limits can follow var.replicas while autoscaling
// is off, and a scaler while it is on.
func switchableAutoscalingAdvice(group *flow.Node) string {
	size := typeFacts(group).Size
	nullLeavesSizeToCloud := size.Computed
	switch {
	case nullLeavesSizeToCloud:
		return "set " + size.Argument + " = var.autoscaling.enabled ? null : var.replicas, using the same condition that creates the autoscaler, and keep " + size.Argument + " out of ignore_changes"
	case terraformProviderOf(group) == "azurerm":
		return "create an azurerm_monitor_autoscale_setting even while autoscaling is off, with its minimum, maximum and default set to " +
			"var.replicas in that case. That resource then sets the size, so the argument " + size.Argument + " belongs in ignore_changes"
	}
	return "declare one scaling group for a fixed size and another for autoscaling, let var.autoscaling.enabled decide which one is created, " +
		"and list " + size.Argument + " in ignore_changes only for the autoscaled group"
}
