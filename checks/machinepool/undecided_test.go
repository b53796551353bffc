package machinepool

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// TestUndecided: what hangs on a value that nobody knows is told, and what has a
// default or does not matter is not.
func TestUndecided(t *testing.T) {
	const (
		act    = "-- module/act.tf --\nvariable \"act\" {}\n"
		chosen = "-- module/act.tf --\nvariable \"act\" {\n  default = \"REFRESH\"\n}\n"
	)
	for _, c := range []struct {
		name, files string
		rule, id    string
	}{
		{"an action of the user", googlePool(`"REFRESH"`, "var.act") + act, "pool/bootstrap-rolls", "unknown-value"},
		{"through a named value", googlePool(`"REFRESH"`, "local.act") + act + "locals { act = upper(var.act) }\n", "pool/labels-roll", "unknown-value"},
		{"through an object", googlePool(`"REFRESH"`, `var.act.minimal`) + act, "pool/bootstrap-rolls", "unknown-value"},
		{"exported by the cluster", googlePool(`"REFRESH"`, "var.captf_cluster_outputs.action"), "pool/bootstrap-rolls", "unknown-value"},
		{"a flag of the provider", azurePool("roll_instances_when_required = false", "roll_instances_when_required = var.act"), "pool/bootstrap-rolls", "unknown-value"},
		{"a version of the user", awsPool(`"$Latest"`, "var.act") + act, "pool/bootstrap-stale", "unknown-value"},
		{"triggers of the user", awsPool("strategy = \"Rolling\"\n", "strategy = \"Rolling\"\n    triggers = var.act\n") + act, "pool/unexpected-roll", "unknown-value"},
		{"a function of a provider", awsPool("= local.user_data", "= provider::acme::wrap(local.user_data)"), "pool/bootstrap-stale", "unknown-function"},
		{"a function that the language lacks", awsPool("= local.user_data", "= squeeze(local.user_data)"), "pool/bootstrap-stale", "unknown-function"},
		{"a template that is not there", awsPool("user-data.tftpl\"", "other.tftpl\""), "pool/bootstrap-stale", "unknown-function"},
		{"a function for the action", googlePool(`"REFRESH"`, `provider::acme::action("a")`), "pool/bootstrap-rolls", "unknown-function"},
		{"a block of the user", awsPool("  instance_refresh {\n    strategy = \"Rolling\"\n  }\n", "  dynamic \"instance_refresh\" {\n    for_each = var.act\n    content {\n      strategy = instance_refresh.value\n    }\n  }\n") + act, "pool/version-no-roll", "unknown-value"},
		{"an encoding of the user", googlePool(`"user-data-encoding" = "base64"`, `"user-data-encoding" = var.act`) + act, "pool/bootstrap-encoding", "unknown-value"},
		{"a function for the members", awsPool("sort(local.ids)", "provider::acme::order(local.ids)"), "output/provider-id-list-shape", "unknown-function"},
		{"a function for the count", awsPool("{ value = local.desired }", "{ value = provider::acme::count() }"), "output/replicas-source", "unknown-function"},
		{"a command", awsPool() + "-- module/act.tf --\nresource \"null_resource\" \"a\" {\n  triggers = { t = sha256(var.bootstrap_data) }\n  provisioner \"local-exec\" {\n    command = \"refresh\"\n  }\n}\n", "pool/bootstrap-rolls", "command"},
		{"a command for a new version", awsPool("    replace_triggered_by  = [terraform_data.roll]\n", "") + "-- module/act.tf --\nresource \"terraform_data\" \"a\" {\n  triggers_replace = var.kubernetes_version\n  provisioner \"local-exec\" {\n    command = \"refresh\"\n  }\n}\n", "pool/version-no-roll", "command"},
		{"members that a command makes", "-- module/main.tf --\nvariable \"machinepool_name\" {}\nresource \"null_resource\" \"a\" {\n  provisioner \"local-exec\" {\n    command = \"make-pool\"\n  }\n}\n", "pool/bootstrap-rolls", "command"},
		{"an image of a source that nobody knows", singleMachinesPool("data.aws_ami.node.id", "data.acme_image.a.id") +
			"-- module/act.tf --\ndata \"acme_image\" \"a\" {\n  name = var.kubernetes_version\n}\n", "pool/version-no-roll", "unknown-resource"},
		{"a policy that is known after the apply, beside something that has nothing to do with it", googlePool(`"PROACTIVE"`, "terraform_data.policy.id") + "-- module/act.tf --\nresource \"terraform_data\" \"policy\" {}\nresource \"acme_rule\" \"r\" {}\n", "pool/version-no-roll", "unknown-value"},
		{"a default", googlePool(`"REFRESH"`, "var.act") + chosen, "", ""},
		{"a constant through a named value", googlePool(`"REFRESH"`, "local.act") + "-- module/act.tf --\nlocals { act = upper(\"refresh\") }\n", "", ""},
		{"a variable that decides nothing", googlePool(`machine_type = "e2-standard-4"`, "machine_type = var.act") + act, "", ""},
		{"a function of the language", awsPool("= local.user_data", "= sensitive(local.user_data)"), "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			list := Evaluate(input(t, c.files, module.Terraform)).NotEvaluated
			if c.rule == "" {
				assert.Empty(t, list)
				return
			}
			for _, n := range list {
				if n.ID == c.id && slices.Contains(n.Rules, c.rule) {
					return
				}
			}
			assert.Fail(t, "nothing is told", "%v", list)
		})
	}
}
