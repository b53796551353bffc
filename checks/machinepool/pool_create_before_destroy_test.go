package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// TestFixedNames: what is created before the old one goes needs another name.
func TestFixedNames(t *testing.T) {
	const collides = "warning pool/create-before-destroy"
	const trigger = "  lifecycle {\n    create_before_destroy = true\n    replace_triggered_by = [terraform_data.roll]\n"
	for _, c := range []struct {
		name, files string
		collides    bool
	}{
		{"launch template", awsPool("name_prefix            = \"${var.machinepool_name}-\"", "name = var.machinepool_name"), true},
		{"instance template", googlePool("name_prefix  = \"${var.machinepool_name}-\"", "name = var.machinepool_name"), true},
		{"scaling group", awsPool("  lifecycle {\n    ignore_changes", trigger+"    ignore_changes"), true},
		{"name by a variable that is null", awsPool("name_prefix            = \"${var.machinepool_name}-\"", "name = var.own\n  name_prefix = var.own == null ? \"p-\" : null") +
			"-- module/own.tf --\nvariable \"own\" {\n  default = null\n}\n", false},
		{"name by a variable that is set", awsPool("name_prefix            = \"${var.machinepool_name}-\"", "name = var.own\n  name_prefix = var.own == null ? \"p-\" : null") +
			"-- module/own.tf --\nvariable \"own\" {\n  default = \"pool\"\n}\n", true},
		{"name with the version", awsPool("name_prefix            = \"${var.machinepool_name}-\"", "name = \"p-${md5(var.kubernetes_version)}\""), false},
		{"scaling group with a prefix", awsPool("  lifecycle {\n    ignore_changes", trigger+"    ignore_changes",
			"  name                      = var.machinepool_name", "  name_prefix = var.machinepool_name"), false},
		{"scale set that nothing replaces", azurePool("  name                = local.name\n", "  name                = var.machinepool_name\n"), false},
		{"destroyed first", awsPool("name_prefix            = \"${var.machinepool_name}-\"", "name = var.machinepool_name", "    create_before_destroy = true\n", ""), false},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := judged(Evaluate(input(t, c.files, module.Terraform)).Findings, nil)
			if c.collides {
				assert.Contains(t, got, collides)
			} else {
				assert.NotContains(t, got, collides)
			}
		})
	}
}
