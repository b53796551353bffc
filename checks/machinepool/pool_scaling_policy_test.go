package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func TestScalingPolicy(t *testing.T) {
	const (
		policy    = `resource "aws_autoscaling_policy" "cpu"`
		condition = "= var.autoscaling.enabled ? 1 : 0"
	)
	for name, c := range map[string]struct {
		files    string
		reported bool
	}{
		"policy":                {awsPool(), false},
		"schedule":              {awsPool(policy, `resource "aws_autoscaling_schedule" "day"`), false},
		"unknown resource":      {awsPool(policy, `resource "acme_scaler" "s"`), false},
		"policy in fixed mode":  {awsPool(condition, "= var.autoscaling.enabled ? 0 : 1"), true},
		"autoscaler never made": {googlePool(condition, "= 0"), true},
		"single machines":       {singleMachinesPool(), false},
	} {
		found := ids(Evaluate(input(t, c.files, module.Terraform)).Findings)
		if c.reported {
			assert.Contains(t, found, "info pool/scaling-policy", name)
		} else {
			assert.NotContains(t, found, "info pool/scaling-policy", name)
		}
	}
}
