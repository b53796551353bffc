package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// TestFeedbackWhereTheScalerExists: what a scaler is fed with counts in the cases
// in which it exists.
func TestFeedbackWhereTheScalerExists(t *testing.T) {
	const feedback = "warning pool/replicas-feedback"
	for value, fed := range map[string]bool{
		"local.on ? var.autoscaling.min : var.replicas":                                             false,
		"!local.on ? var.replicas : var.autoscaling.min":                                            false,
		"local.on && var.autoscaling.min > 0 ? var.autoscaling.min : (local.on ? 1 : var.replicas)": false,
		"var.native ? var.autoscaling.min : var.replicas":                                           false,
		"var.autoscaling.enabled ? var.autoscaling.min : var.replicas":                              false,
		"var.replicas": true,
		"local.on ? var.replicas : var.autoscaling.min":              true,
		"var.other ? var.autoscaling.min : var.replicas":             true,
		"local.on && var.other ? var.autoscaling.min : var.replicas": true,
	} {
		t.Run(value, func(t *testing.T) {
			files := azurePool("default = var.autoscaling.enabled ? var.autoscaling.min : var.replicas", "default = "+value,
				"resource \"azurerm_monitor_autoscale_setting\" \"scale\" {\n", "resource \"azurerm_monitor_autoscale_setting\" \"scale\" {\n  count = local.on ? 1 : 0\n") +
				"-- module/scaling.tf --\nvariable \"native\" { type = bool }\nvariable \"other\" { type = bool }\nlocals { on = var.autoscaling.enabled && var.native }\n"
			got := judged(Evaluate(input(t, files, module.Terraform)).Findings, nil)
			if fed {
				assert.Contains(t, got, feedback)
			} else {
				assert.NotContains(t, got, feedback)
			}
		})
	}
}
