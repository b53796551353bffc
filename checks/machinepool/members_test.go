package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// singleMachinePool is a sound module of counted machines.
func singleMachinePool(pairs ...string) string {
	return contractExample + textedit.All(`-- module/main.tf --
terraform {
  required_version = ">= 1.5"
  required_providers {
    PROVIDER
  }
}
resource "terraform_data" "roll" {
  triggers_replace = var.kubernetes_version
}
resource "TYPE" "member" {
  count     = var.replicas
  name      = "${var.machinepool_name}-${count.index}"
  IMAGE     = var.captf_cluster_outputs.image
  ZONE      = element(local.domains, count.index)
  user_data = local.user_data
  TAGS      = var.captf_tags
  lifecycle {
    ignore_changes       = [user_data]
    replace_triggered_by = [terraform_data.roll]
    precondition {
      condition     = var.bootstrap_format == "cloud-config" || length(local.labels) == 0
      error_message = "Labels need cloud-config."
    }
  }
}
locals {
  ids     = [for m in TYPE.member : "PREFIX${m.id}"]
  desired = length(TYPE.member)
}
output "provider_id" { value = null }
output "provider_id_list" { value = sort(local.ids) }
output "replicas" { value = local.desired }
output "instances" { value = [for id in local.ids : { provider_id = id }] }
output "health" {
  value = {
    state   = local.desired > 0 && length(local.ids) == 0 ? "pending" : "running"
    healthy = length([for m in TYPE.member : m if RUNS]) == local.desired
  }
}
`, pairs...)
}

func hetznerPool() string {
	return singleMachinePool("PROVIDER", `hcloud = { source = "hetznercloud/hcloud", version = "~> 1.50" }`, "TYPE", "hcloud_server",
		"IMAGE", "image", "ZONE", "location", "TAGS", "labels", "PREFIX", "hcloud://", "RUNS", `m.status == "running"`)
}

func openStackPool() string {
	return singleMachinePool("PROVIDER", `openstack = { source = "terraform-provider-openstack/openstack", version = "~> 3.0" }`, "TYPE", "openstack_compute_instance_v2",
		"IMAGE", "image_id", "ZONE", "availability_zone", "TAGS", "metadata", "PREFIX", "openstack:///", "RUNS", `m.power_state == "active"`)
}

func TestSingleMachines(t *testing.T) {
	testMutations(t, openStackPool(), []mutation{
		{name: "a region in the ID", old: "openstack:///", new: "openstack://one/"},
		{name: "only active ones", old: `${m.id}"`, new: `${m.id}" if m.power_state == "active"`, want: []string{"error output/members-mismatch"}},
		{name: "bare IDs", old: "openstack:///", new: "", want: []string{"error output/provider-id-format"}},
		{name: "the cloud's words", old: "[for id in local.ids : { provider_id = id }]", new: `[for m in openstack_compute_instance_v2.member : { provider_id = "openstack:///${m.id}", state = m.power_state }]`, want: []string{"warning output/invalid-value"}},
		{name: "an ID that the kubelet is given", old: "${m.id}", new: "${m.name}", also: []string{"--node-labels", "--provider-id=openstack:///$(hostname) --node-labels"}, want: []string{"warning output/provider-id-mismatch"}},
	})
}

func TestMachinesOfSeveralBlocksHaveTheirOwnIDs(t *testing.T) {
	files := edited(t, hetznerPool(), edit(
		"count     = var.replicas", "count = min(1, var.replicas)",
		"for m in hcloud_server.member : \"", "for m in concat(hcloud_server.member, hcloud_server.more) : \"",
	)) + "resource \"hcloud_server\" \"more\" { count = max(0, var.replicas - 1) }\n"
	for _, f := range Evaluate(input(t, files, module.Terraform)).Findings {
		assert.NotContains(t, []string{"output/members-mismatch", "output/provider-id-mismatch"}, f.Rule, f.Message)
	}
}

func TestFaultsOfSeveralGroups(t *testing.T) {
	const group = `"aws_autoscaling_group" "g" {`
	for _, forEach := range []string{"var.captf_cluster_outputs.groups", "toset(local.domains)"} {
		several := edit(
			group, group+"\nfor_each = "+forEach,
			"aws_autoscaling_group.g.desired_capacity", "sum([for g in aws_autoscaling_group.g : g.desired_capacity])",
		)
		for _, c := range []struct {
			name, old, new string
			rule           Rule
		}{
			{"a minimum", "var.autoscaling.min : var.replicas", "var.autoscaling.min : max(1, var.replicas)", poolZeroReplicas()},
			{"a need of members", "length(local.ids) == local.desired", "length(local.ids) > 0", poolZeroReplicas()},
			{"pending at zero", "local.desired > 0 && ", "", outputHealthPending()},
			{"bare IDs", "aws:///", "", outputProviderIDFormat()},
		} {
			t.Run(forEach+"/"+c.name, func(t *testing.T) {
				assert.Empty(t, describe(runVariant(t, c.rule, several).Findings))
				assert.Len(t, runVariant(t, c.rule, append(edit(c.old, c.new), several...)).Findings, 1)
			})
		}
	}
}

func TestGroupsThatGoAtZeroMayHaveAMinimum(t *testing.T) {
	const group = `"aws_autoscaling_group" "g" {`
	result := runVariant(t, poolZeroReplicas(), edit(
		group, group+"\nfor_each = { for k, v in var.captf_cluster_outputs.groups : k => v if var.replicas > 0 }",
		"var.autoscaling.min : var.replicas", "var.autoscaling.min : max(1, var.replicas)",
	))
	assert.Empty(t, describe(result.Findings))
}

func TestMembersAreInTheZonesThatTheModuleChooses(t *testing.T) {
	const (
		query = `data "aws_instances" "members" {`
		one   = "[var.captf_cluster_outputs.zones[0]]"
		two   = "slice(var.captf_cluster_outputs.zones, 0, 2)"
	)
	zones := func(placed, listed string) []string {
		return edit("d in local.domains", "d in "+placed, query, query+"\nfilter {\nname = \"availability-zone\"\nvalues = "+listed+"\n}")
	}
	testVariants(t, outputMembersMismatch(), model.Error, variants{
		"a zone that is not listed": zones(two, one),
	}, variants{
		"one zone":  zones(one, one),
		"two zones": zones(two, two),
	})
}

func TestFaultsBehindUnknownGroupsAndMembers(t *testing.T) {
	const (
		group = `"aws_autoscaling_group" "g" {`
		query = `data "aws_instances" "members" {`
		on    = "var.captf_cluster_outputs.on"
	)
	repeated := func(meta, key string) []string {
		return edit(group, group+"\n"+meta, "g.desired_capacity", "g["+key+"].desired_capacity")
	}
	hidden := map[string][]string{
		"a named key":       repeated("for_each = var.captf_cluster_outputs.groups", `"a"`),
		"an unknown key":    repeated("for_each = var.captf_cluster_outputs.groups", "var.captf_cluster_outputs.key"),
		"two kinds":         adding(`resource "aws_eks_node_group" "more" {}`),
		"known keys":        repeated(`for_each = toset(["a", "b"])`, `"a"`),
		"an unknown count":  repeated("count = "+on+" ? 1 : 0", "0"),
		"a count by mode":   repeated("count = "+on+" && !var.autoscaling.enabled ? 1 : 0", "0"),
		"an unknown filter": edit(`"tag:aws:autoscaling:groupName"`, "var.captf_cluster_outputs.tag", query, "data \"aws_instances\" \"bastions\" {}\n"+query),
	}
	faults := []struct {
		name, old, new string
		rule           Rule
	}{
		{"a minimum", "var.autoscaling.min : var.replicas", "var.autoscaling.min : max(1, var.replicas)", poolZeroReplicas()},
		{"a need of members", "length(local.ids) == local.desired", "length(local.ids) > 0", poolZeroReplicas()},
		{"pending at zero", "local.desired > 0 && ", "", outputHealthPending()},
		{"pending while short", "local.desired > 0 && length(local.ids) == 0", "length(local.ids) < local.desired", outputHealthPending()},
		{"bare IDs", "aws:///", "", outputProviderIDFormat()},
		{"no zones", "d in local.domains", "d in var.failure_domains", poolDomainsEmpty()},
	}
	for name, hiding := range hidden {
		for _, c := range faults {
			t.Run(name+"/"+c.name, func(t *testing.T) {
				assert.Empty(t, describe(runVariant(t, c.rule, hiding).Findings))
				assert.Len(t, runVariant(t, c.rule, append(edit(c.old, c.new), hiding...)).Findings, 1)
			})
		}
	}
}

func TestHealthOfMembersFromAnUnknownSource(t *testing.T) {
	const ids = "data.aws_instances.members.ids"
	source := edit(`data "aws_instances"`, `data "acme_servers"`, ids, "data.acme_servers.members.all", ids, "data.acme_servers.members.all")
	testVariants(t, outputHealthPending(), model.Warning, variants{
		"pending at zero": append(edit("local.desired > 0 && ", ""), source...),
	}, variants{
		"pending without members": source,
	})
}

func TestStandInsInventNoKeyAndNoShape(t *testing.T) {
	const (
		ids     = `[for id in data.aws_instances.members.ids : "aws:///${data.aws_instance.member[id].availability_zone}/${id}"]`
		unknown = `data "acme_pool" "p" {}`
		zones   = "data \"aws_ssm_parameter\" \"zones\" {}\ndata \"aws_instances\" \"zone\" { for_each = jsondecode(data.aws_ssm_parameter.zones.value) }"
	)
	sound := variants{
		"a nested attribute": adding(unknown, ids, "try(data.acme_pool.p.status.ids, [])"),
		"a text":             adding(unknown, ids, `try(compact(split(",", data.acme_pool.p.result.ids)), [])`),
		"a state":            adding(unknown, ids, `data.acme_pool.p.state == "active" ? sort(data.acme_pool.p.ids) : []`),
		"a filter of keys":   adding(zones, ids, `flatten([for z, q in data.aws_instances.zone : formatlist("aws:///%s/%s", z, q.ids) if contains(local.domains, z)])`),
		"a lookup":           adding(zones, ids, `formatlist("aws:///a/%s", lookup(data.aws_instances.zone, "a", { ids = [] }).ids)`),
		"keys as IDs":        adding(zones, ids, "keys(data.aws_instances.zone)"),
	}
	for _, rule := range []Rule{outputHealthPending(), outputProviderIDFormat(), poolZeroReplicas()} {
		t.Run(rule.ID, func(t *testing.T) { testVariants(t, rule, model.Warning, nil, sound) })
	}
}

func TestUnknownNumbersOfMachinesProveNoMinimum(t *testing.T) {
	for _, count := range []string{"var.captf_cluster_outputs.on ? var.replicas : 0", "var.replicas * var.captf_cluster_outputs.factor"} {
		files := edited(t, hetznerPool(), edit("count     = var.replicas", "count = "+count))
		assert.Empty(t, describe(model.Run([]Rule{poolZeroReplicas(), outputHealthPending()}, input(t, files, module.Terraform)).Findings))

		files = edited(t, files, edit("local.desired > 0 && ", ""))
		assert.Len(t, model.Run([]Rule{outputHealthPending()}, input(t, files, module.Terraform)).Findings, 1)
	}
}

func TestGroupsThatExcludeEachOtherAreNotPending(t *testing.T) {
	const group = `"aws_autoscaling_group" "g" {`
	result := runVariant(t, outputHealthPending(), adding(
		`resource "aws_autoscaling_group" "spot" { count = var.captf_cluster_outputs.spot ? 1 : 0 }`,
		group, group+"\ncount = var.captf_cluster_outputs.spot ? 0 : 1",
		"local.desired > 0 && length(local.ids) == 0", "!can(one(concat(aws_autoscaling_group.g[*].name, aws_autoscaling_group.spot[*].name)))",
	))
	assert.Empty(t, describe(result.Findings))
}

func TestZonesAreNotTakenForMembers(t *testing.T) {
	const zones = "data.aws_availability_zones.all.names"
	result := runVariant(t, poolZeroReplicas(), adding(
		`data "aws_availability_zones" "all" {}`,
		"sort(local.ids)", `[for id in var.captf_cluster_outputs.ids : "aws:///${`+zones+`[0]}/${id}"]`,
		"length(local.ids) == local.desired", "length("+zones+") > 0",
	))
	assert.Empty(t, describe(result.Findings))
}

func TestRegionInProviderID(t *testing.T) {
	const zone = "data.aws_instance.member[id].availability_zone"
	files := awsPool() + "data \"aws_region\" \"current\" {}\n"
	mismatch := []string{"error output/provider-id-mismatch"}
	testMutations(t, files, []mutation{
		{name: "the name of the region", old: zone, new: "data.aws_region.current.name", want: mismatch},
		{name: "the attribute of provider version 6", old: zone, new: "data.aws_region.current.region", want: mismatch},
		{name: "a zone made from the region", old: "${" + zone + "}", new: "${data.aws_region.current.name}${substr(" + zone + ", -1, 1)}"},
		{name: "a lookup by region", old: `data "aws_region"`, new: "locals { size = { eu-west-1 = 1 }[data.aws_region.current.name] }\n" + `data "aws_region"`},
	})
}
