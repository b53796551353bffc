package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// TestScalerDecides: the count may be set wherever no scaler exists, in whatever
// words the two conditions are written.
func TestScalerDecides(t *testing.T) {
	const (
		clean     = ""
		contested = "warning pool/autoscaling-ignore-changes"
	)
	const scaled = "var.autoscaling.enabled && var.autoscaling.max > 0"
	for _, c := range []struct{ name, size, count, locals, want string }{
		{"the same words", scaled + " ? null : var.replicas", scaled + " ? 1 : 0", "", clean},
		{"one name", "local.on ? null : var.replicas", "local.on ? 1 : 0", "on = " + scaled, clean},
		{"names of names", "local.off ? var.replicas : null", "local.on ? 1 : 0", "on = " + scaled + "\noff = !local.on", clean},
		{"an object", "local.scaling.on ? null : var.replicas", "local.scaling.on ? 1 : 0", "scaling = { on = " + scaled + " }", clean},
		{"a number of the other way round", "var.autoscaling.max <= 0 || !var.autoscaling.enabled ? var.replicas : null", scaled + " ? 1 : 0", "", clean},
		{"null implied", "var.autoscaling.enabled ? null : var.replicas", scaled + " ? 1 : 0", "", clean},
		{"a variable of the module", "local.on ? null : var.replicas", "local.on ? 1 : 0", "on = var.autoscaling.enabled && var.native", clean},
		{"a variable, null implied", "var.native ? null : var.replicas", "local.on ? 1 : 0", "on = var.autoscaling.enabled && var.native", clean},
		{"a word of the user", "var.mode != \"native\" ? var.replicas : null", "var.mode == \"native\" ? 1 : 0", "", clean},
		{"words of the user", "var.mode == \"external\" ? var.replicas : null", "var.mode == \"native\" ? 1 : 0", "", clean},
		{"what the cluster exports", "local.on ? null : var.replicas", "local.on ? 1 : 0", "on = var.autoscaling.enabled && try(var.captf_cluster_outputs.scaler, true)", clean},
		{"all of a list", "alltrue([var.autoscaling.enabled, var.native]) ? null : var.replicas", "var.native && var.autoscaling.enabled ? 1 : 0", "", clean},

		{"always set", "var.replicas", scaled + " ? 1 : 0", "", contested},
		{"null in fewer cases", scaled + " ? null : var.replicas", "var.autoscaling.enabled ? 1 : 0", "", contested},
		{"null in other cases", "var.native ? null : var.replicas", "var.autoscaling.enabled ? 1 : 0", "", contested},
		{"null without the scaler", "local.on ? var.replicas : null", "local.on ? 1 : 0", "on = " + scaled, contested},
		{"either instead of both", "var.autoscaling.enabled && var.native ? null : var.replicas", "var.autoscaling.enabled || var.native ? 1 : 0", "", contested},
		{"another word of the user", "var.mode == \"native\" ? var.replicas : null", "var.mode == \"native\" ? 1 : 0", "", contested},
	} {
		t.Run(c.name, func(t *testing.T) {
			files := googlePool("var.autoscaling.enabled ? null : var.replicas", c.size, "count  = var.autoscaling.enabled ? 1 : 0", "count  = "+c.count) +
				"-- module/scaling.tf --\nvariable \"native\" { type = bool }\nvariable \"mode\" { type = string }\nlocals {\n" + c.locals + "\n}\n"
			got := judged(Evaluate(input(t, files, module.Terraform)).Findings, nil)
			if c.want == clean {
				assert.NotContains(t, got, contested)
				assert.NotContains(t, got, "warning pool/min-max-pin")
				assert.NotContains(t, got, "warning pool/replicas-feedback")
			} else {
				assert.Contains(t, got, c.want)
			}
		})
	}
}
