package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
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
