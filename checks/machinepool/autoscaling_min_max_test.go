package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func TestAutoscalingBounds(t *testing.T) {
	wrong := []string{"warning pool/autoscaling-bounds"}
	const maximum = "? var.autoscaling.max :"
	testMutations(t, awsPool(), []mutation{
		{name: "constant", old: maximum, new: "? 10 :", want: wrong},
		{name: "constant that equals the sample", old: maximum, new: "? 7 :", want: wrong},
		{name: "the other limit", old: maximum, new: "? var.autoscaling.min :", want: wrong},
		{name: "user variable", old: maximum, new: "? length(var.instance_type) :", want: wrong},
		{name: "room for a surge", old: maximum, new: "? var.autoscaling.max + 1 :", want: []string{"warning pool/size-mismatch"}},
		{name: "at least one", old: "? var.autoscaling.min :", new: "? max(1, var.autoscaling.min) :", want: []string{"warning pool/size-mismatch"}},
		{
			name: "autoscaling is rejected", old: maximum, new: "? 10 :",
			also: []string{"[desired_capacity]\n", "[desired_capacity]\n    precondition {\n      condition = !var.autoscaling.enabled\n      error_message = \"No.\"\n    }\n"},
		},
	})
	testMutations(t, googlePool(), []mutation{
		{name: "constant of a scaler", old: "max_replicas = var.autoscaling.max", new: "max_replicas = 10", want: wrong},
	})
}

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
		"single machines":       {machines(), false},
	} {
		found := ids(Evaluate(input(t, c.files, module.Terraform)).Findings)
		if c.reported {
			assert.Contains(t, found, "info pool/scaling-policy", name)
		} else {
			assert.NotContains(t, found, "info pool/scaling-policy", name)
		}
	}
}

func TestPreventDestroy(t *testing.T) {
	const first = "    create_before_destroy = true\n"
	testMutations(t, awsPool(), []mutation{
		{name: "on the template", old: first, new: first + "    prevent_destroy = true\n", want: []string{"warning pool/prevent-destroy"}},
		{name: "off", old: first, new: first + "    prevent_destroy = false\n"},
		{
			name: "in an override file", old: "-- module/variables.tf --\n", want: []string{"warning pool/prevent-destroy"},
			new: "-- module/override.tf.json --\n" + `{"resource": {"aws_launch_template": {"lt": {"lifecycle": {"prevent_destroy": true}}}}}` + "\n-- module/variables.tf --\n",
		},
	})
}
