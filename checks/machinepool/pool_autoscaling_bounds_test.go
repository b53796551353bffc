package machinepool

import "testing"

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
