package machinepool

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func TestUnknownConditionMayRejectOnlyWhatItReads(t *testing.T) {
	const files = `-- module/main.tf --
variable "node_labels" { type = map(string) }
variable "subnet" { type = string }
locals {
  node = { subnet = var.subnet, labels = var.node_labels, valid = provider::acme::valid(var.node_labels) }
}
module "child" {
  source = "./child"
  node   = %s
}
-- module/child/main.tf --
variable "node" {
  validation {
    condition     = %s
    error_message = "Invalid."
  }
}
`
	tests := []struct {
		name                string
		argument, condition string
		want                bool
	}{
		{name: "another attribute", argument: "local.node", condition: `var.node.subnet != ""`},
		{name: "another attribute of a merged object", argument: "merge(local.node, { size = 1 })", condition: `var.node.subnet != ""`},
		{name: "the labels", argument: "local.node", condition: "provider::acme::valid(var.node.labels)", want: true},
		{name: "an unknown value made from the labels", argument: "local.node", condition: "var.node.valid", want: true},
		{name: "the whole object", argument: "local.node", condition: "provider::acme::valid(var.node)", want: true},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			in := input(t, fmt.Sprintf(files, tt.argument, tt.condition), module.Terraform)

			assert.Equal(t, tt.want, in.unknownConditionMayReject(in.scenarios().typicalPool, contract.NodeLabels))
		})
	}
}
