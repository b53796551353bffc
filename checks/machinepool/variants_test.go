package machinepool

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// variants are edits of the AWS example by name, as pairs of old and new text.
type variants map[string][]string

// anywhere is a place in the example for further blocks.
const anywhere = "-- module/variables.tf --\n"

func adding(blocks string, pairs ...string) []string {
	return append([]string{anywhere, anywhere + blocks + "\n"}, pairs...)
}

func requiring(condition string, pairs ...string) []string {
	return adding("resource \"terraform_data\" \"check\" {\nlifecycle {\nprecondition {\ncondition = "+condition+"\nerror_message = \"No.\"\n}\n}\n}", pairs...)
}

func runVariant(t *testing.T, rule Rule, pairs []string) model.Result {
	t.Helper()
	for n := 0; n < len(pairs); n += 2 {
		require.Contains(t, awsPool(), pairs[n])
	}
	return model.Run([]Rule{rule}, input(t, awsPool(pairs...), module.Terraform))
}

func testVariants(t *testing.T, rule Rule, severity model.Severity, reported, silent variants) {
	t.Helper()
	for name, pairs := range reported {
		t.Run("reports "+name, func(t *testing.T) {
			findings := runVariant(t, rule, pairs).Findings
			require.Len(t, findings, 1)
			assert.Equal(t, severity, findings[0].Severity)
			assert.NotZero(t, findings[0].Line)
		})
	}
	for name, pairs := range silent {
		t.Run("accepts "+name, func(t *testing.T) {
			assert.Empty(t, describe(runVariant(t, rule, pairs).Findings))
		})
	}
}

func TestSettingsObject(t *testing.T) {
	var many strings.Builder
	for n := range 30 {
		fmt.Fprintf(&many, "f%d = 1, ", n)
	}
	naming := func(settings, name string) []string {
		return adding("variable \"keys\" { type = list(string) }\nlocals {\ndefaults = { "+many.String()+"name = \"a\", labels = {} }\n"+
			"given = { name = var.machinepool_name, labels = var.node_labels }\nsettings = "+settings+"\n}",
			"name                      = var.machinepool_name", "name = "+name)
	}

	for _, settings := range []string{
		`{ for k, v in local.defaults : k => coalesce(lookup(local.given, k, null), v) }`,
		`{ for k, v in local.defaults : k => try(local.given[k], v) }`,
		`{ for k, v in local.given : k => v }`,
		`{ for k in setunion(keys(local.given), keys(local.defaults)) : k => lookup(local.given, k, null) }`,
		`merge(local.defaults, { for k, v in local.given : k => v if v != null })`,
		`merge(local.given, { for k, v in { labels = var.keys } : k => v if v != null })`,
		`{ for env, given in { a = local.given } : env => { for k in keys(given) : k => lookup(given, k, null) } }[terraform.workspace]`,
	} {
		t.Run(settings, func(t *testing.T) {
			apart := runVariant(t, poolLabelsRoll(), naming(settings, "local.settings.name"))
			assert.Empty(t, describe(apart.Findings))
			assert.Empty(t, apart.NotEvaluated)
			assert.Len(t, runVariant(t, poolLabelsRoll(), naming(settings, "md5(jsonencode(local.settings.labels))")).Findings, 1)
		})
	}

	for _, settings := range []string{
		`{ for k in var.keys : k => lookup(local.given, k, null) }`,
		`zipmap(keys(local.given), values(local.given))`,
		`merge([for k, v in local.given : { (k) = v }]...)`,
	} {
		t.Run("unknown "+settings, func(t *testing.T) {
			result := runVariant(t, poolLabelsRoll(), naming(settings, "local.settings.name"))
			assert.Empty(t, describe(result.Findings))
			assert.NotEmpty(t, result.NotEvaluated)
		})
	}
}

func TestRestrictedLabels(t *testing.T) {
	const filter = ` if !can(regex("(kubernetes|k8s)\\.io/", k))`
	const list = `variable "list" { type = list(string) }`
	const joined = `[for k, v in local.labels : "${k}=${v}"]`
	testVariants(t, poolLabelsRestricted(), model.Warning, variants{
		"a tag that names Kubernetes":    adding(`locals { tag = "kubernetes.io/cluster/a" }`, filter, ""),
		"a script that names a registry": {filter, "", "--part--", "runcmd: [sed -i s/registry.k8s.io/mirror/ config.toml]\n--part--"},
		"an unused filter":               {"in local.labels", "in var.node_labels"},
		"a filter of something else":     {filter, ` if v != ""`},
		"a filter of roles only":         {filter, ` if !startswith(k, "node-role.kubernetes.io/")`},
		"encoded labels":                 {joined, `[base64encode(jsonencode(var.node_labels))]`},
	}, variants{
		"a filter":                  nil,
		"a filter by prefix":        {filter, ` if !strcontains(k, "/")`},
		"an unknown filter":         adding(list, filter, " if !contains(var.list, k)"),
		"an unknown allow list":     adding(list, joined, `[for k in var.list : "${k}=${var.node_labels[k]}"]`),
		"a provider's function":     {filter, " if provider::a::allowed(k)"},
		"a precondition":            requiring(`alltrue([for k in keys(var.node_labels) : !can(regex("(kubernetes|k8s)[.]io/", k))])`, filter, ""),
		"a filter in a boot script": {filter, "", "--node-labels=${labels}", "$(echo ${labels} | tr , '\\n' | grep -Ev '(kubernetes|k8s).io/')"},
	})
}

func TestBareProviderIDs(t *testing.T) {
	const id = `"aws:///${data.aws_instance.member[id].availability_zone}/${id}"`
	const instances = `data "aws_instance" "m" { for_each = toset(data.aws_instances.members.ids) }`
	testVariants(t, outputProviderIDFormat(), model.Error, variants{
		"the whole list": {"sort(local.ids)", "sort(data.aws_instances.members.ids)"},
		"a loop":         {id, "lower(id)"},
		"a splat":        adding(instances, "sort(local.ids)", "sort(values(data.aws_instance.m)[*].id)"),
		"zone and id":    adding(instances, "sort(local.ids)", `sort([for m in data.aws_instance.m : "${m.availability_zone}/${m.id}"])`),
	}, variants{
		"an unknown prefix": {id, `"${var.captf_cluster_outputs.prefix}/${id}"`},
		"formatlist":        {"sort(local.ids)", `formatlist("aws:///a/%s", data.aws_instances.members.ids)`},
		"join":              {id, `join("/", ["aws://", "a", id])`},
		"replace":           {id, `replace(id, "i-", "aws:///a/i-")`},
		"a tag":             adding(instances, "sort(local.ids)", "sort([for m in data.aws_instance.m : m.tags.id])"),
	})
	bareOCID := strings.ReplaceAll(ociPool(), "oci://", "")
	assert.Empty(t, model.Run([]Rule{outputProviderIDFormat()}, input(t, bareOCID, module.Terraform)).Findings)
}

func TestVersionNotDelivered(t *testing.T) {
	const image, fixed = "data.aws_ami.node.id", `"ami-1"`
	testVariants(t, poolVersionNotDelivered(), model.Warning, variants{
		"a fixed image":                {image, fixed},
		"a lookup without the version": {"node-${local.release}-*", "node-*"},
		"the version in a name":        {image, fixed, `"${var.machinepool_name}-"`, "local.release"},
	}, variants{
		"an image from the user":    adding(`variable "image" { default = "ami-1" }`, image, "var.image"),
		"an image from the cluster": {image, "var.captf_cluster_outputs.image"},
		"the version in user data":  {image, fixed, "payload = var", "release = local.release\npayload = var", "--part--", "runcmd: [install ${release}]\n--part--"},
		"the version in a store":    adding(`resource "aws_ssm_parameter" "v" { value = local.release }`, image, fixed),
		"a script that reads tags":  {image, fixed, "--part--", "runcmd: [aws ec2 describe-tags]\n--part--"},
	})
}

func TestVersionParsedWithSuffix(t *testing.T) {
	const patch = `locals { patch = tonumber(split(".", var.kubernetes_version)[2]) }`
	testVariants(t, poolVersionSuffix(), model.Warning, variants{
		"a rejected suffix": requiring(`!strcontains(var.kubernetes_version, "+")`, adding(patch)...),
		"a number":          adding(patch),
		"a comparison":      adding(`locals { new = split(".", var.kubernetes_version)[2] > 3 }`),
		"a pattern":         adding(`locals { parts = regex("^v([0-9.]+)$", var.kubernetes_version) }`),
	}, variants{
		"the minor":         adding(`locals { minor = tonumber(split(".", var.kubernetes_version)[1]) }`),
		"a stripped suffix": adding(`locals { patch = tonumber(split(".", local.release)[2]) }`),
	})
}

func TestZeroReplicas(t *testing.T) {
	const healthy = "length(local.ids) == local.desired"
	const ignored = "ignore_changes = [desired_capacity]"
	testVariants(t, poolZeroReplicas(), model.Warning, variants{
		"a precondition":    requiring("var.replicas > 0"),
		"a validation":      {`"replicas" { type = number }`, "\"replicas\" {\nvalidation {\ncondition = var.replicas >= 1\n}\n}"},
		"a called module":   adding("module \"m\" {\nsource = \"./m\"\nn = var.replicas\n}\n-- module/m/main.tf --\nvariable \"n\" {\nvalidation {\ncondition = var.n > 0\n}\n}\n-- module/more.tf --"),
		"a fixed minimum":   {ignored, "", "var.autoscaling.min : var.replicas", "var.autoscaling.min : 1"},
		"a raised size":     {ignored, "", "= var.replicas", "= max(var.replicas, 1)"},
		"a need of members": {healthy, "length(local.ids) > 0"},
	}, variants{
		"a lower limit of 0":    requiring("var.replicas >= 0"),
		"an open condition":     requiring(`var.replicas > 0 || var.instance_type == "a"`),
		"only autoscaled pools": requiring("var.autoscaling.enabled"),
		"a raised maximum":      {"var.autoscaling.max : var.replicas", "var.autoscaling.max : max(1, var.replicas)"},
		"a fallback":            {healthy, "try(" + healthy + ", false)"},
		"a case for zero":       {healthy, "local.desired == 0 || length(local.ids) > 0"},
		"another list":          {healthy, "length(aws_autoscaling_group.g[*].id) > 0"},
	})
}

func TestEmptyDomains(t *testing.T) {
	const choice = "length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains"
	testVariants(t, poolDomainsEmpty(), model.Warning, variants{
		"the first":      {choice, "[var.failure_domains[0]]"},
		"a round robin":  adding("resource \"aws_instance\" \"i\" {\ncount = var.replicas\navailability_zone = element(var.failure_domains, count.index)\n}"),
		"a modulo":       adding("resource \"aws_instance\" \"i\" {\ncount = var.replicas\navailability_zone = var.failure_domains[count.index % length(var.failure_domains)]\n}"),
		"a precondition": requiring("length(var.failure_domains) > 0"),
	}, variants{
		"coalescelist":         {choice, "coalescelist(var.failure_domains, var.cluster_failure_domains)"},
		"try":                  {choice, "[try(var.failure_domains[0], var.cluster_failure_domains[0])]"},
		"a guard":              {choice, "length(var.failure_domains) > 0 ? [var.failure_domains[0]] : var.cluster_failure_domains"},
		"one for each":         adding("resource \"aws_subnet\" \"s\" {\ncount = length(var.failure_domains)\navailability_zone = var.failure_domains[count.index]\n}"),
		"a need of any domain": requiring("length(local.domains) > 0"),
	})
}

func TestIgnition(t *testing.T) {
	const choice = `var.bootstrap_format == "cloud-config" ?`
	const guard = `var.bootstrap_format == "cloud-config" || length(local.labels) == 0`
	const config = "data \"cloudinit_config\" \"c\" {\npart {\ncontent = base64decode(var.bootstrap_data)\n}\n}"
	testVariants(t, poolBootstrapIgnition(), model.Warning, variants{
		"cloudinit_config":      adding(config, "= local.user_data", "= data.cloudinit_config.c.rendered"),
		"a wrapper with labels": {choice, "length(local.labels) > 0 ?", guard, "true"},
	}, variants{
		"a rejected format":   {choice, "true ?", guard, `var.bootstrap_format != "ignition"`},
		"rejected labels":     {choice, "length(local.labels) > 0 ?"},
		"a rejected payload":  {choice, "true ?", guard, `startswith(base64decode(var.bootstrap_data), "#")`},
		"a choice by content": {choice, `!startswith(var.bootstrap_data, "ey") ?`},
		"a merged config": {
			": var.bootstrap_data\n", `: base64encode(jsonencode({ ignition = { config = { merge = [{ source = "data:;base64,${var.bootstrap_data}" }] } } }))` + "\n",
		},
	})
}
