package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolMinMaxPin() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/min-max-pin", Severity: model.Warning,
			Title: "The size of the scaling group does not follow var.replicas while autoscaling is off",
			Why: "The Cluster API Terraform provider (CAPTF) passes spec.replicas of the MachinePool to the module in var.replicas. If a scaling " +
				"group lists its desired capacity in ignore_changes, or does not set it, only the group's minimum and maximum size can enforce " +
				"var.replicas. While autoscaling is off, CAPTF sets var.autoscaling.min and var.autoscaling.max to 0, so a module that uses these " +
				"values unconditionally scales the pool to zero.",
			Fix: "Set both limits to var.replicas while autoscaling is off. For example, on AWS, write `min_size = var.autoscaling.enabled ? " +
				"var.autoscaling.min : var.replicas`, and set max_size in the same way from var.autoscaling.max.",
			Source: "CAPTF MachinePool role, Module note",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				"var.autoscaling.enabled ? var.autoscaling.min : var.replicas", "var.autoscaling.min",
				"var.autoscaling.enabled ? var.autoscaling.max : var.replicas", "var.autoscaling.max")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			b := in.boundsOf(pool)
			if b.lacksRequiredPin() {
				out.Report(in.boundsFinding(pool, b.limits))
			}
		}),
	}
}
