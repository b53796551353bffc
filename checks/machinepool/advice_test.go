package machinepool

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// advised is a fault of a sound example, and what its finding must advise.
type advised struct {
	// clouds are the names of the examples.
	clouds string
	// fault has pairs of old and new text.
	fault []string
	says  string
	// remedy does what the advice says. Without one, that is the finding's own edits, or else undoing the fault.
	remedy []string
}

const (
	groups     = "aws google azure oci"
	singles    = "ec2 hcloud openstack"
	everywhere = groups + " " + singles
)

func soundExamples() map[string]string {
	return map[string]string{
		"aws": awsPool(), "google": googlePool(), "azure": azurePool(), "oci": ociPool(), "gke": gkePool(),
		"ec2": singleMachinesPool(), "hcloud": hetznerPool(), "openstack": openStackPool(),
	}
}

const keepsEC2Data = "    ignore_changes = [user_data_base64]\n"

func edit(pairs ...string) []string { return pairs }

func adviceCases() map[string][]advised {
	const (
		choice      = "length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains"
		release     = `try(split("+", var.kubernetes_version)[0], "latest")`
		filter      = ` if !can(regex("(kubernetes|k8s)\\.io/", k))`
		guard       = `var.bootstrap_format == "cloud-config" || length(local.labels) == 0`
		trigger     = "triggers_replace = var.kubernetes_version"
		refresh     = "  instance_refresh {\n    strategy = \"Rolling\"\n  }\n"
		awsTrigger  = "    replace_triggered_by  = [terraform_data.roll]\n"
		ownTrigger  = "    replace_triggered_by = [terraform_data.roll]\n"
		keepsData   = "    ignore_changes       = [user_data]\n"
		flags       = "roll_instances_when_required = false\n      reimage_on_manual_upgrade    = false"
		flagsOn     = "roll_instances_when_required = true\n      reimage_on_manual_upgrade    = true"
		inTemplate  = "  metadata = { user-data = local.user_data, user-data-encoding = \"base64\" }\n"
		azureScaler = "resource \"azurerm_monitor_autoscale_setting\" \"scale\" {\n"
		nullSize    = "var.autoscaling.enabled ? null : var.replicas"
		list        = "sort(local.ids)"
		desired     = "{ value = local.desired }"
		healthy     = "healthy = length("
		declared    = `variable "replicas" { type = number }`
	)
	with := func(block string) []string { return edit(declared, declared+"\n"+block) }
	rolls := []advised{
		{clouds: "aws", fault: edit(`"$Latest"`, "aws_launch_template.lt.latest_version"), says: `set launch_template.version = "$Latest"`},
		{clouds: "google", fault: edit(`"REFRESH"`, `"REPLACE"`), says: `set update_policy.minimal_action = "REFRESH"`},
		{clouds: "azure", fault: edit(`"Manual"`, `"Rolling"`, "custom_data", "user_data"), says: `set upgrade_mode = "Manual", so`},
		{clouds: "azure", fault: edit(`"Manual"`, `"Rolling"`, "custom_data", "user_data", flags, flagsOn), says: "reimage_on_manual_upgrade = false"},
		{clouds: "oci", fault: edit("input = var.kubernetes_version", "input = [var.kubernetes_version, local.user_data]"), says: "in the argument input of terraform_data.roll"},
		{clouds: "oci", fault: edit("[terraform_data.roll]", "[terraform_data.roll, oci_core_instance_configuration.cfg]"), says: "a change of oci_core_instance_configuration.cfg does not replace"},
		{clouds: "aws", fault: edit(trigger, "triggers_replace = [var.kubernetes_version, local.user_data]"), says: "in the argument triggers_replace of terraform_data.roll"},
		{clouds: "hcloud openstack", fault: edit(keepsData, ""), says: "add user_data to ignore_changes"},
		{
			clouds: "ec2", fault: edit(keepsEC2Data, ""), says: "add user_data_base64 to ignore_changes",
		},
		{
			clouds: "ec2", says: "add launch_template to ignore_changes",
			fault: edit(keepsEC2Data, "", "  user_data_base64 = local.user_data\n", "launch_template {\nid = aws_launch_template.lt.id\nversion = \"$Latest\"\n}\n",
				`data "aws_ami"`, "resource \"aws_launch_template\" \"lt\" {\nuser_data = local.user_data\ntags = var.captf_tags\n}\ndata \"aws_ami\""),
			remedy: edit("  lifecycle {\n", "  lifecycle {\nignore_changes = [launch_template]\n"),
		},
		{
			clouds: "ec2", fault: edit(keepsEC2Data, "", "  tags  ", "  user_data_replace_on_change = true\n  tags  "), says: "add user_data_base64 to ignore_changes",
			remedy: edit("  lifecycle {\n", "  lifecycle {\nignore_changes = [user_data_base64]\n"),
		},
	}

	return map[string][]advised{
		"pool/bootstrap-rolls":  rolls,
		"pool/labels-roll":      rolls,
		"module/azure-features": {{clouds: "azure", fault: edit(flags, flagsOn), says: "to false"}},
		"module/mig-policy":     {{clouds: "google", fault: edit("  metadata = {}\n", inTemplate, `"REFRESH"`, `"REPLACE"`), says: `"REFRESH"`, remedy: edit(`"REPLACE"`, `"REFRESH"`)}},
		"pool/version-no-roll": {
			{clouds: "aws", fault: edit(refresh, ""), says: "add a block instance_refresh"},
			{clouds: "aws", fault: edit(awsTrigger, ""), says: "to replace_triggered_by of aws_launch_template.lt"},
			{clouds: "aws", fault: edit("name_prefix            =", "name ="), says: "use name_prefix instead of name"},
			{clouds: "aws", fault: edit("[desired_capacity]", "[desired_capacity, launch_template]"), says: "take launch_template out of ignore_changes"},
			{clouds: "google", fault: edit(`"PROACTIVE"`, `"OPPORTUNISTIC"`), says: `set update_policy.type = "PROACTIVE"`},
			{clouds: "google", fault: edit(`"PROACTIVE"`, `"OPPORTUNISTIC"`, `"REFRESH"`, `"RESTART"`), says: `also set update_policy.minimal_action = "REFRESH"`},
			{clouds: "aws", fault: edit(refresh, "", `"$Latest"`, "aws_launch_template.lt.latest_version"), says: `also set launch_template.version = "$Latest"`},
			{clouds: "google", fault: edit(`-${replace(local.release, ".", "-")}`, ""), says: "make disk.source_image"},
			{clouds: "azure", fault: edit("-${substr(sha256(jsonencode(var.kubernetes_version)), 0, 8)}", ""), says: "substr(sha256(jsonencode(var.kubernetes_version)), 0, 8)"},
			{clouds: "oci hcloud", fault: edit(ownTrigger, ""), says: "to replace_triggered_by of"},
			{clouds: "gke", fault: edit(`trimprefix(var.kubernetes_version, "v")`, `"1.31"`), says: "set the version argument"},
		},
		"pool/bootstrap-stale": {
			{clouds: "aws", fault: edit(`"$Latest"`, `"1"`), says: `set launch_template.version = "$Latest"`},
			{clouds: "aws", fault: edit(awsTrigger, awsTrigger+"ignore_changes = [user_data]\n"), says: "out of ignore_changes of aws_launch_template.lt"},
			{clouds: "azure", fault: edit("[instances]", "[instances, custom_data]"), says: "out of ignore_changes"},
			{clouds: "oci", fault: edit("[size]", "[size, instance_configuration_id]"), says: "out of ignore_changes"},
			{clouds: everywhere, fault: edit("${payload}", ""), says: "pass var.bootstrap_data in"},
		},
		"pool/bootstrap-encoding": {
			{clouds: groups + " ec2", fault: edit(": var.bootstrap_data\n", ": base64encode(var.bootstrap_data)\n"), says: "remove one base64encode()"},
			{clouds: groups + " ec2", fault: edit("base64encode(local.multipart)", "local.multipart"), says: "wrap the whole text in base64encode()"},
		},
		"pool/bootstrap-mismatch": {
			{clouds: everywhere, fault: edit("Content-Transfer-Encoding: base64\n", ""), says: "Content-Transfer-Encoding: base64"},
			{clouds: everywhere, fault: edit("${payload}", "${base64encode(payload)}"), says: "into that part unchanged"},
		},
		"pool/bootstrap-mime-version": {{clouds: everywhere, fault: edit(versionHeader, ""), says: "MIME-Version: 1.0"}},
		"pool/bootstrap-content-type": {{clouds: everywhere, fault: edit("text/plain", "text/cloud-config"), says: "text/plain"}},
		"pool/bootstrap-replaced":     {{clouds: everywhere, fault: edit(mergeHeader, ""), says: "Merge-Type"}},
		"pool/bootstrap-parsed":       {{clouds: everywhere, fault: edit("payload = var.bootstrap_data", `payload = replace(var.bootstrap_data, "a", "b")`), says: "unchanged"}},
		"pool/bootstrap-gzip": {{
			clouds: everywhere, fault: edit("payload = var.bootstrap_data", "payload = base64encode(base64decode(var.bootstrap_data))"), says: "H4sI",
			remedy: edit(guard, `!startswith(var.bootstrap_data, "H4sI") && (`+guard+")"),
		}},
		"pool/bootstrap-ignition": {{
			clouds: everywhere, fault: edit(`var.bootstrap_format == "cloud-config" ?`, "true ?"), says: `var.bootstrap_format == "cloud-config"`,
			remedy: edit(guard, `var.bootstrap_format == "cloud-config"`),
		}},
		"pool/bootstrap-unused": {{clouds: everywhere, fault: edit("= local.user_data\n", "= null\n"), says: "pass var.bootstrap_data"}},
		"pool/user-data-size": {{
			clouds: "aws ec2", fault: edit("--part--", strings.Repeat("# a comment\n", 1500)+"--part--"), says: "base64gzip",
			remedy: edit("base64encode(local.multipart)", "base64gzip(local.multipart)"),
		}},
		"pool/labels-not-rendered": {
			{clouds: everywhere, fault: edit("--node-labels=${labels}", ""), says: "--node-labels"},
			{
				clouds: everywhere, fault: edit(guard, "true"), says: `var.bootstrap_format != "ignition" || length(var.node_labels) == 0`,
				remedy: edit("condition     = true", `condition = var.bootstrap_format != "ignition" || length(var.node_labels) == 0`),
			},
		},
		"pool/labels-restricted": {{
			clouds: everywhere, fault: edit(filter, ""), says: "if " + allowedLabel,
			remedy: edit("node_labels : k => v", "node_labels : k => v if "+allowedLabel),
		}},
		"pool/labels-mismatch": {
			{clouds: everywhere, fault: edit(`join(",",`, `join(" ",`), says: `join(",",`},
			{clouds: everywhere, fault: edit("${labels}", "kubernetes.io/role=a,${labels}"), says: "remove the label kubernetes.io/role"},
		},
		"pool/version-suffix": {{
			clouds: "aws google azure ec2", fault: edit(release, `coalesce(var.kubernetes_version, "latest")`), says: `split("+", local.release)[0]`,
			remedy: edit("local.release", `split("+", local.release)[0]`),
		}},
		"pool/version-suffix-lost":   {{clouds: "aws hcloud", fault: edit(trigger, "triggers_replace = local.release"), says: ""}},
		"pool/version-not-delivered": {{clouds: "aws", fault: edit("data.aws_ami.node.id", `"ami-1"`), says: "look up the image"}},
		"pool/version-auto-upgrade":  {{clouds: "gke", fault: edit("auto_upgrade = false", "auto_upgrade = true"), says: "auto_upgrade = false"}},
		"pool/version-unused":        {{clouds: "oci", fault: edit("input = var.kubernetes_version", "input = 1"), says: "by var.kubernetes_version"}},
		"pool/upgrade-incomplete": {
			{clouds: "aws hcloud", fault: edit(trigger, "triggers_replace = substr(local.release, 0, 7)"), says: "use all of var.kubernetes_version"},
			{clouds: "aws", fault: edit(refresh, refresh+"suspended_processes = [\"Launch\"]\n"), says: "take Launch out"},
			{
				clouds: "aws", fault: edit(refresh, refresh+"protect_from_scale_in = true\n"), says: `scale_in_protected_instances = "Refresh"`,
				remedy: edit("\"Rolling\"\n", "\"Rolling\"\npreferences {\nscale_in_protected_instances = \"Refresh\"\n}\n"),
			},
		},
		"pool/unexpected-roll": {
			{clouds: "aws hcloud", fault: edit(trigger, "triggers_replace = [var.kubernetes_version, var.captf_tags]"), says: "do not use var.captf_tags in the argument triggers_replace"},
			{clouds: "google", fault: edit("    source_image =", "labels = local.tags\nsource_image ="), says: "in the argument disk.labels"},
			{clouds: "azure", fault: edit("jsonencode(var.kubernetes_version)", "jsonencode([var.kubernetes_version, var.captf_tags])"), says: "in the argument name"},
		},
		"pool/moving-value": {{clouds: "aws", fault: edit(trigger, "triggers_replace = [var.kubernetes_version, data.aws_ami.node.id]"), says: "select a fixed value", remedy: edit("most_recent = true", "")}},
		"pool/autoscaling-ignore-changes": {
			{clouds: "aws", fault: edit("    ignore_changes = [desired_capacity]\n", ""), says: "add desired_capacity to ignore_changes"},
			{clouds: "aws", fault: edit("    ignore_changes = [desired_capacity]\n", "", "var.autoscaling.enabled ? var.autoscaling.min : var.replicas", "var.autoscaling.min"), says: "and set min_size"},
			{clouds: "google", fault: edit(nullSize, "var.replicas"), says: nullSize},
			{clouds: "azure", fault: edit("    ignore_changes        = [instances]\n", ""), says: "add instances to ignore_changes"},
			{clouds: "oci", fault: edit("    ignore_changes       = [size]\n", ""), says: "add size to ignore_changes"},
		},
		"pool/ignore-without-scaler": {
			{clouds: "google", fault: edit(nullSize, "var.replicas", "  update_policy {\n", "lifecycle {\nignore_changes = [target_size]\n}\nupdate_policy {\n"), says: nullSize},
			{clouds: "azure", fault: edit(azureScaler, azureScaler+"count = var.autoscaling.enabled ? 1 : 0\n"), says: "create an azurerm_monitor_autoscale_setting"},
			{clouds: "oci", fault: edit(ownTrigger, ownTrigger+"ignore_changes = [size]\n"), says: "take size out of ignore_changes"},
		},
		"pool/min-max-pin": {
			{clouds: "aws azure", fault: edit("var.autoscaling.enabled ? var.autoscaling.max : var.replicas", "var.autoscaling.max"), says: "to var.replicas while autoscaling is off"},
			{clouds: "aws", fault: edit("[desired_capacity]", "[desired_capacity, min_size, max_size]"), says: "take min_size and max_size out of ignore_changes"},
		},
		"pool/autoscaling-bounds": {
			{clouds: "aws azure", fault: edit("? var.autoscaling.max :", "? 10 :"), says: "to exactly var.autoscaling.max"},
			{clouds: "google oci", fault: edit("= var.autoscaling.max", "= 10"), says: "to exactly var.autoscaling.max"},
		},
		"pool/size-mismatch": {
			{clouds: groups, fault: edit("var.autoscaling.max", "var.autoscaling.max + 1"), says: "to exactly var.autoscaling.max"},
			{
				clouds: "google", fault: edit("count  = var.autoscaling.enabled ? 1 : 0", "count = 1"),
				says: "autoscaling_policy.min_replicas and autoscaling_policy.max_replicas",
				remedy: edit("min_replicas = var.autoscaling.min", "min_replicas = var.autoscaling.enabled ? var.autoscaling.min : var.replicas",
					"max_replicas = var.autoscaling.max", "max_replicas = var.autoscaling.enabled ? var.autoscaling.max : var.replicas"),
			},
			{clouds: singles, fault: edit("= var.replicas", "= min(var.replicas, 10)"), says: "set count to exactly var.replicas"},
		},
		"pool/zero-replicas": {
			{clouds: "oci " + singles, fault: edit("= var.replicas", "= max(1, var.replicas)"), says: "to var.replicas"},
			{clouds: "aws google", fault: edit(": var.replicas\n", ": max(1, var.replicas)\n"), says: "to var.replicas"},
			{clouds: groups, fault: edit(guard, "var.replicas > 0 && ("+guard+")"), says: "accept var.replicas = 0"},
		},
		"pool/replicas-feedback": {
			{clouds: "azure", fault: edit("default = var.autoscaling.enabled ? var.autoscaling.min : var.replicas", "default = var.replicas"), says: "do not use var.replicas"},
			{clouds: "oci", fault: edit("initial = var.autoscaling.min", "initial = var.replicas"), says: "do not use var.replicas"},
		},
		"pool/replicas-unused": {{clouds: "google", fault: edit("null : var.replicas", "null : 3"), says: "from var.replicas"}},
		"pool/scaling-policy":  {{clouds: "aws google", fault: edit("= var.autoscaling.enabled ? 1 : 0", "= 0"), says: "add a"}},
		"pool/domains-empty":   {{clouds: everywhere, fault: edit(choice, "slice(var.failure_domains, 0, max(1, length(var.failure_domains)))"), says: "var.cluster_failure_domains"}},
		"pool/domains-unused":  {{clouds: "aws google oci hcloud openstack", fault: edit(choice, "var.cluster_failure_domains"), says: "from var.failure_domains"}},
		"pool/domains-mismatch": {
			{clouds: "aws google oci openstack", fault: edit("? var.failure_domains :", "? [var.failure_domains[0]] :"), says: "only from var.failure_domains, so that the pool uses every zone"},
			{clouds: "aws", fault: edit("[desired_capacity]", "[desired_capacity, vpc_zone_identifier]"), says: "take vpc_zone_identifier out of ignore_changes"},
		},
		"pool/apply-fails": {
			{clouds: everywhere, fault: edit(release, `split("+", var.kubernetes_version)[0]`), says: "try()"},
			{
				clouds: everywhere, fault: edit(guard, `startswith(var.kubernetes_version == null ? "" : var.kubernetes_version, "v") && (`+guard+")"), says: "var.kubernetes_version == null ||",
				remedy: edit("= startswith(", "= (var.kubernetes_version == null || startswith(", `"v") && (`, `"v")) && (`),
			},
			{clouds: everywhere, fault: with("locals { z = local.domains[1] }"), says: "element()", remedy: edit("local.domains[1]", "element(local.domains, 1)")},
		},
		"pool/create-before-destroy": {
			{clouds: "google oci", fault: edit("    create_before_destroy = true\n", ""), says: "create_before_destroy = true"},
			{clouds: "google", fault: edit("    create_before_destroy = true\n", "", "name_prefix  =", "name ="), says: "and use name_prefix instead of name"},
			{clouds: "aws", fault: edit("name_prefix            =", "name ="), says: "use name_prefix instead of name"},
		},
		"pool/prevent-destroy": {{clouds: everywhere, fault: edit("  lifecycle {\n", "  lifecycle {\nprevent_destroy = true\n"), says: "remove prevent_destroy"}},
		"pool/never-converges": {{clouds: everywhere, fault: with(`resource "terraform_data" "at" { input = timestamp() }`), says: "remove the function"}},
		"pool/wait-for-capacity": {
			{clouds: "aws", fault: edit("  wait_for_capacity_timeout = \"0\"\n", ""), says: `wait_for_capacity_timeout = "0"`},
			{clouds: "google", fault: edit("  update_policy {\n", "wait_for_instances = true\nupdate_policy {\n"), says: "wait_for_instances = false"},
		},
		"pool/tags-coverage": {
			{clouds: "aws", fault: edit("for_each = var.captf_tags", "for_each = {}"), says: `dynamic "tag"`},
			{clouds: "aws", fault: edit(`"volume"`, `"elastic-gpu"`), says: `resource_type = "volume"`},
			{clouds: "google", fault: edit("    labels = local.tags\n", "", declared, declared+"\nresource \"terraform_data\" \"t\" { input = var.captf_tags }"), says: "all_instances_config.labels", remedy: edit("all_instances_config {\n", "all_instances_config {\nlabels = local.tags\n")},
			{clouds: "azure", fault: edit("  tags                = local.tags\n", ""), says: `set tags to var.captf_tags, with "/" replaced by "_"`},
			{clouds: "oci", fault: edit("      freeform_tags  = local.tags\n", ""), says: "launch_details.freeform_tags"},
		},
		"pool/members-filtered": {
			{clouds: "aws", fault: edit(`"pending", "running", "stopping", "stopped"`, `"running"`), says: "set instance_state_names"},
			{clouds: "aws", fault: edit("  filter {\n    name   = \"tag:", "filter {\nname = \"instance-state-name\"\nvalues = [\"running\"]\n}\nfilter {\nname = \"tag:"), says: "remove this filter"},
			{clouds: "google", fault: edit(`m.instance))}"`, `m.instance))}" if m.status == "RUNNING"`), says: "remove this condition"},
			{clouds: "azure", fault: edit(`${m.instance_id}"`, `${m.instance_id}" if m.power_state == "running"`), says: "remove this condition"},
			{clouds: "oci", fault: edit(`"oci://${m.id}"`, `"oci://${m.id}" if m.state == "Running"`), says: "remove this condition"},
			{clouds: "hcloud", fault: edit(`"hcloud://${m.id}"`, `"hcloud://${m.id}" if m.status == "running"`), says: "remove this condition"},
		},
		"output/members-mismatch": {{clouds: groups + " hcloud openstack", fault: edit(list, "sort(slice(local.ids, 0, min(2, length(local.ids))))"), says: "list every instance"}},
		"output/provider-id-mismatch": {
			{clouds: "aws", fault: edit("data.aws_instance.member[id].availability_zone", "var.captf_cluster_outputs.region"), says: "availability_zone"},
			{clouds: "google", fault: edit("zones/(.+)/instances", "zones/(.+)-./instances"), says: "the link of each instance"},
			{clouds: "azure", fault: edit("m.instance_id", "m.name"), says: "instance_id"},
			{clouds: "oci", fault: edit("m.id", "m.display_name"), says: "the id of each"},
			{clouds: "hcloud openstack", fault: edit("${m.id}", "${m.name}"), says: "the id of each"},
		},
		"output/provider-id-format":     {{clouds: everywhere, fault: edit("://", "s://"), says: "use the form"}},
		"output/provider-id-list-shape": {{clouds: groups, fault: edit(list, "local.ids"), says: "sort()"}},
		"output/provider-id-order":      {{clouds: groups, fault: edit(list, "distinct(local.ids)"), says: "sort()"}},
		"output/replicas-source":        {{clouds: groups, fault: edit(desired, "{ value = var.replicas }"), says: "set the replicas output to exactly "}},
		"output/replicas-mismatch":      {{clouds: groups + " hcloud openstack", fault: edit(desired, "{ value = local.desired + 1 }"), says: "set the replicas output to "}},
		"output/invalid-value":          {{clouds: groups + " hcloud openstack", fault: edit(desired, "{ value = local.desired > 0 ? local.desired : null }"), says: "0 for an empty pool"}},
		"output/health-pending":         {{clouds: groups + " hcloud openstack", fault: edit("local.desired > 0 && ", ""), says: "desired count is above 0"}},
		"output/health-mismatch":        {{clouds: groups, fault: edit("== local.desired\n", "== var.replicas\n"), says: "not with var.replicas"}},
		"output/health-shape":           {{clouds: groups + " hcloud openstack", fault: edit(`"running"`+"\n    "+healthy, `"Running"`+"\n    "+healthy), says: `use "running"`}},
		"output/health-constant": {{
			clouds: "aws azure oci", says: "derive health",
			fault: edit(`local.desired > 0 && length(local.ids) == 0 ? "pending" : `, "", "length(local.ids) == local.desired", "true"),
		}},
		"output/instances-shape": {{clouds: everywhere, fault: edit("{ provider_id =", "{ providerid ="), says: "rename the key providerid to provider_id"}},
		"output/health":          {{clouds: everywhere, fault: edit(`output "health"`, `output "healthy"`), says: "declare the output", remedy: edit(`"healthy"`, `"health"`)}},
		"output/required":        {{clouds: everywhere, fault: edit(`output "instances"`, `output "members"`), says: "declare the output"}},

		// These do not depend on the cloud.
		"output/reserved":              {{clouds: "aws", fault: with(`output "captf_a" { value = 1 }`), says: "rename", remedy: edit("captf_a", "a")}},
		"input/required":               {{clouds: "aws", fault: edit(`variable "captf_contract" { type = string }`, ""), says: "declare"}},
		"input/tags-declared":          {{clouds: "aws", fault: edit(`variable "captf_tags" { type = map(string) }`, ""), says: "declare"}},
		"input/tags-unused":            {{clouds: "hcloud", fault: edit("= var.captf_tags", "= {}"), says: "apply the tags"}},
		"input/type":                   {{clouds: "aws", fault: edit(declared, `variable "replicas" { type = bool }`), says: "number"}},
		"input/sensitive":              {{clouds: "aws", fault: edit("  sensitive = true\n", ""), says: "sensitive = true"}},
		"input/default":                {{clouds: "aws", fault: edit("  sensitive = true\n", "  sensitive = true\n  default = \"\"\n"), says: "remove the default"}},
		"input/nullable":               {{clouds: "aws", fault: edit("string\n  default = null\n", "string\n  nullable = false\n"), says: "remove nullable"}},
		"input/ephemeral":              {{clouds: "aws", fault: edit("  sensitive = true\n", "  sensitive = true\n  ephemeral = true\n"), says: "ephemeral"}},
		"input/reserved":               {{clouds: "aws", fault: with(`variable "captf_a" { default = 1 }`), says: "rename", remedy: edit(`"captf_a"`, `"a"`)}},
		"input/wrong-role":             {{clouds: "aws", fault: with(`variable "machine_name" { default = 1 }`), says: "remove"}},
		"input/user-variable-default":  {{clouds: "aws", fault: with(`variable "a" {}`), says: "add a default", remedy: edit(`"a" {}`, `"a" { default = 1 }`)}},
		"module/backend":               {{clouds: "aws", fault: edit("terraform {\n", "terraform {\n  backend \"s3\" {}\n"), says: "delete"}},
		"module/cloud":                 {{clouds: "aws", fault: edit("terraform {\n", "terraform {\n  cloud {}\n"), says: "delete"}},
		"module/import":                {{clouds: "aws", fault: with("import {\n}"), says: "delete"}},
		"module/duplicate":             {{clouds: "aws", fault: with(declared), says: "remove one"}},
		"module/version":               {{clouds: "aws", fault: edit(`required_version = ">= 1.5"`, ""), says: "required_version"}},
		"module/provider-version":      {{clouds: "aws", fault: edit(`version = "~> 5.60"`, ""), says: "constrain"}},
		"module/provider-config":       {{clouds: "aws", fault: with(`provider "aws" { token = "a" }`), says: "remove the argument", remedy: edit(`token = "a"`, "")}},
		"module/configuration-aliases": {{clouds: "aws", fault: edit(`"~> 5.60"`, "\"~> 5.60\"\nconfiguration_aliases = [aws.a]"), says: "inside the module", remedy: edit("configuration_aliases = [aws.a]", "", declared, declared+"\nprovider \"aws\" { alias = \"a\" }")}},
		"module/source-escape":         {{clouds: "aws", fault: with("module \"a\" { source = \"../a\" }\n-- module/a/main.tf --\n-- module/more.tf --"), says: "a subdirectory of your module", remedy: edit("../a", "./a")}},
		"module/no-shell": {{
			clouds: "aws", fault: edit(trigger, trigger+"\nprovisioner \"local-exec\" {\ncommand = \"a\"\n}"), says: "set an interpreter",
			remedy: edit(`command = "a"`, "command = \"a\"\ninterpreter = [\"b\"]"),
		}},
	}
}

// TestAdviceWorks follows the advice of each finding: it goes, and no other comes.
func TestAdviceWorks(t *testing.T) {
	examples := soundExamples()
	for rule, cases := range adviceCases() {
		for _, c := range cases {
			for cloud := range strings.FieldsSeq(c.clouds) {
				t.Run(rule+" "+cloud, func(t *testing.T) {
					sweep.SkipUnlessIncluded(t)
					followAdvice(t, rule, examples[cloud], c)
				})
			}
		}
	}
}

func followAdvice(t *testing.T, rule, sound string, c advised) {
	faulty := edited(t, sound, c.fault)
	before := Evaluate(input(t, faulty, module.Terraform)).Findings
	own := lists.Filter(before, func(f model.Finding) bool { return f.Rule == rule })
	require.NotEmpty(t, own, "%v", describe(before))
	require.NotNil(t, own[0].Fix)
	assert.Contains(t, own[0].Fix.Description, c.says)

	mended := sound
	if c.remedy != nil {
		mended = edited(t, faulty, c.remedy)
	} else if len(own[0].Fix.Edits) > 0 {
		mended = withEdits(t, faulty, lists.FlatMap(own, func(f model.Finding) []model.Edit { return f.Fix.Edits }))
	}

	known := slices.Concat(ids(before), ids(Evaluate(input(t, sound, module.Terraform)).Findings))
	for _, f := range Evaluate(input(t, mended, module.Terraform)).Findings {
		assert.False(t, f.Rule == rule && f.Severity == own[0].Severity, f.Message)
		assert.Contains(t, known, string(f.Severity)+" "+f.Rule, f.Message)
	}
}

func TestEveryFixIsFollowed(t *testing.T) {
	followed := slices.Collect(maps.Keys(adviceCases()))
	for _, rule := range Rules() {
		for _, f := range model.Run([]Rule{rule}, input(t, rule.Fails.Files, module.Terraform)).Findings {
			assert.True(t, f.Fix == nil || slices.Contains(followed, rule.ID), rule.ID)
		}
	}
}

func edited(t *testing.T, text string, pairs []string) string {
	t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		require.True(t, strings.Contains(text, pair[0]), "no %q", pair[0])
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return text
}

func withEdits(t *testing.T, files string, edits []model.Edit) string {
	t.Helper()
	archive := txtar.Parse([]byte(files))
	for n, f := range archive.Files {
		own := lists.Filter(edits, func(e model.Edit) bool { return e.File == f.Name })
		if len(own) > 0 {
			var err error
			archive.Files[n].Data, err = fix.Apply(f.Data, own)
			require.NoError(t, err)
		}
	}
	return string(txtar.Format(archive))
}
