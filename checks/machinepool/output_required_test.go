package machinepool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/todo"
)

func TestMissingOutputStartsFromTheGroup(t *testing.T) {
	files := "-- module/a.tf --\nresource \"aws_autoscaling_group\" \"g\" {\n  min_size = 1\n  max_size = 1\n}\n"
	for _, f := range of(Evaluate(input(t, files, module.Terraform)).Findings, "output/required") {
		if f.Subject == "output.replicas" {
			require.NotNil(t, f.Fix)
			assert.Contains(t, f.Fix.Edits[0].NewText, "aws_autoscaling_group.g.desired_capacity")
			return
		}
	}
	t.Fatal("no finding about output.replicas")
}

func TestMissingOutputsMarkTheirPlaceholders(t *testing.T) {
	tests := []struct {
		name, resource string
		want           []string
	}{
		{name: "a group", resource: `resource "aws_autoscaling_group" "pool" {}`, want: []string{"output.provider_id", "output.instances", "output.health"}},
		{name: "machines", resource: `resource "aws_instance" "pool" { count = var.replicas }`, want: []string{"output.instances", "output.health"}},
		{name: "an unknown type", resource: `resource "acme_fleet" "pool" {}`, want: []string{"output.provider_id", "output.replicas", "output.instances", "output.health"}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			files := "-- module/a.tf --\nvariable \"replicas\" {}\n" + test.resource + "\n"
			var marked []string
			for _, f := range model.Run([]Rule{outputRequired(), outputHealth()}, input(t, files, module.Terraform)).Findings {
				if len(todo.Find([]byte(f.Fix.Edits[0].NewText))) > 0 {
					marked = append(marked, f.Subject)
					assert.Contains(t, f.Fix.Description, "placeholder")
				}
			}
			assert.Equal(t, test.want, marked)
		})
	}
}

func TestConstantHealthNamesItsHarm(t *testing.T) {
	for healthy, want := range map[string]string{
		"true":             "a failed pool still looks healthy",
		"false":            "the pool looks unhealthy even if all its instances run",
		"var.replicas > 0": "it stays the same when an instance fails or recovers",
	} {
		t.Run(healthy, func(t *testing.T) {
			files := strings.Replace(outputHealthConstantFails, "healthy = true", "healthy = "+healthy, 1) + "variable \"replicas\" {}\n"
			findings := model.Run([]Rule{outputHealthConstant()}, input(t, files, module.Terraform)).Findings
			require.Len(t, findings, 1)
			assert.Contains(t, findings[0].Message, want)
		})
	}
}
