package machinepool

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestIgnition(t *testing.T) {
	const choice = `var.bootstrap_format == "cloud-config" ?`
	const guard = `var.bootstrap_format == "cloud-config" || length(local.labels) == 0`
	const config = "data \"cloudinit_config\" \"c\" {\npart {\ncontent = base64decode(var.bootstrap_data)\n}\n}"
	testVariants(t, poolBootstrapIgnition(), model.Warning, variants{
		"cloudinit_config":                   adding(config, "= local.user_data", "= data.cloudinit_config.c.rendered"),
		"a wrapper with labels":              {choice, "length(local.labels) > 0 ?", guard, "true"},
		"a wrapper that users can switch on": adding(`variable "wrap" { default = false }`, choice, "var.wrap ?", guard, "true"),
	}, variants{
		"a format beside a user variable": adding("variable \"size\" { default = 1 }\nlocals {\nnode = { format = var.bootstrap_format, size = var.size }\n}",
			choice, `local.node.format == "cloud-config" ?`),
		"a rejected format":   {choice, "true ?", guard, `var.bootstrap_format != "ignition"`},
		"rejected labels":     {choice, "length(local.labels) > 0 ?"},
		"a rejected payload":  {choice, "true ?", guard, `startswith(base64decode(var.bootstrap_data), "#")`},
		"a choice by content": {choice, `!startswith(var.bootstrap_data, "ey") ?`},
		"a merged config": {
			": var.bootstrap_data\n", `: base64encode(jsonencode({ ignition = { config = { merge = [{ source = "data:;base64,${var.bootstrap_data}" }] } } }))` + "\n",
		},
	})
}
