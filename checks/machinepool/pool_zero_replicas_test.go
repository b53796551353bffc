package machinepool

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestZeroReplicas(t *testing.T) {
	const healthy = "length(local.ids) == local.desired"
	const ignored = "ignore_changes = [desired_capacity]"
	testVariants(t, poolZeroReplicas(), model.Warning, variants{
		"a precondition":    requiring("var.replicas > 0"),
		"a validation":      {`"replicas" { type = number }`, "\"replicas\" {\nvalidation {\ncondition = var.replicas >= 1\n}\n}"},
		"a called module":   adding("module \"m\" {\nsource = \"./m\"\nn = var.replicas\n}\n-- module/m/main.tf --\nvariable \"n\" {\nvalidation {\ncondition = var.n > 0\n}\n}\n-- module/more.tf --"),
		"a fixed minimum":   {ignored, "", "var.autoscaling.min : var.replicas", "var.autoscaling.min : 1"},
		"a raised size":     {ignored, "", "= var.replicas", "= max(var.replicas, 1)"},
		"a need of members": {healthy, "length(local.ids) > 0"},
	}, variants{
		"a lower limit of 0":    requiring("var.replicas >= 0"),
		"an open condition":     requiring(`var.replicas > 0 || var.instance_type == "a"`),
		"only autoscaled pools": requiring("var.autoscaling.enabled"),
		"a raised maximum":      {"var.autoscaling.max : var.replicas", "var.autoscaling.max : max(1, var.replicas)"},
		"a fallback":            {healthy, "try(" + healthy + ", false)"},
		"a case for zero":       {healthy, "local.desired == 0 || length(local.ids) > 0"},
		"another list":          {healthy, "length(aws_autoscaling_group.g[*].id) > 0"},
	})
}
