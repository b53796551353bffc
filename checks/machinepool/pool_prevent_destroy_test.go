package machinepool

import "testing"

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
