package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func TestAVariableIsEditedOnlyIfTheModuleStaysValid(t *testing.T) {
	const (
		labels   = `variable "node_labels" { type = list(string) }` + "\n"
		cluster  = `variable "captf_cluster" { type = object({ name = string, uid = string }) }` + "\n"
		replicas = `variable "replicas" { type = string }` + "\n"
		data     = `variable "bootstrap_data" { type = string }` + "\n"
	)
	for _, tt := range []struct {
		name, rule, text string
		wantEdit         bool
	}{
		{"nothing reads it", "input/type", labels, true},
		{"join needs a list", "input/type", labels + `locals { flags = join(",", var.node_labels) }`, false},
		{"an argument may need a list", "input/type", labels + `resource "a_b" "c" { labels = var.node_labels }`, false},
		{"it has no type", "input/type", `variable "node_labels" {}` + "\n" + `locals { flags = join(",", var.node_labels) }`, false},
		{"a number has no type", "input/type", `variable "replicas" {}` + "\n" + `locals { most = var.replicas + 1 }`, true},
		{"its default is a list", "input/type", "variable \"node_labels\" {\n  type = list(string)\n  default = []\n}", false},
		{"an attribute stays", "input/type", cluster + `locals { name = upper(var.captf_cluster.name) }`, true},
		{"an attribute goes", "input/type", cluster + `locals { id = var.captf_cluster.uid }`, false},
		{"a number is converted", "input/type", replicas + `resource "a_b" "c" { size = var.replicas }`, true},
		{"a number has no length", "input/type", replicas + `locals { digits = length(var.replicas) }`, false},
		{"only a resource reads it", "input/sensitive", data + `resource "a_b" "c" { user_data = var.bootstrap_data }`, true},
		{"an output shows it", "input/sensitive", data + "locals { sum = sha1(var.bootstrap_data) }\n" + `output "sum" { value = local.sum }`, false},
		{"a sensitive output has it", "input/sensitive", data + "output \"data\" {\n  value = var.bootstrap_data\n  sensitive = true\n}", true},
		{"it is a key of for_each", "input/sensitive", data + `resource "a_b" "c" { for_each = toset([sha1(var.bootstrap_data)]) }`, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			found := of(Evaluate(input(t, "-- module/main.tf --\n"+tt.text+"\n", module.Terraform)).Findings, tt.rule)
			require.Len(t, found, 1)
			assert.Equal(t, tt.wantEdit, len(found[0].Fix.Edits) > 0, found[0].Fix.Description)
		})
	}
}

func TestAVariableThatRefusesNullGetsNoNullDefault(t *testing.T) {
	const text = `-- module/main.tf --
variable "captf_cluster_outputs" {
  type     = any
  nullable = false
  default  = { region = "west" }
}
`
	found := of(Evaluate(input(t, text, module.Terraform)).Findings, "input/default")
	require.Len(t, found, 1)
	assert.Equal(t, "remove the default from the variable block", found[0].Fix.Description)
	assert.NotEmpty(t, found[0].Fix.Edits)
}
