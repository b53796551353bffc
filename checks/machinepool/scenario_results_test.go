package machinepool

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/symptom"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// observant is the AWS example with a zone and a state for each instance.
func observant() string {
	head, _, _ := strings.Cut(awsPool(), `data "aws_instance" "member"`)
	return head + `data "aws_instance" "m" {
  for_each    = toset(data.aws_instances.members.ids)
  instance_id = each.key
}
locals {
  words   = { pending = "pending", running = "running", stopping = "stopped", stopped = "stopped" }
  members = [for m in data.aws_instance.m : { provider_id = "aws:///${m.availability_zone}/${m.id}", state = local.words[m.instance_state] }]
  ids     = local.members[*].provider_id
  unwell  = [for m in local.members : m.provider_id if m.state != "running"]
  worst   = contains(local.members[*].state, "stopped") ? "stopped" : "running"
  desired = aws_autoscaling_group.g.desired_capacity
}
output "provider_id" { value = aws_autoscaling_group.g.arn }
output "provider_id_list" { value = sort(local.ids) }
output "replicas" { value = local.desired }
output "instances" { value = local.members }
output "health" {
  value = {
    state   = local.desired > 0 && length(local.ids) == 0 ? "pending" : local.worst
    healthy = length(local.ids) == local.desired && length(local.unwell) == 0
    reasons = local.unwell
  }
}
`
}

// TestResults edits a sound module. Each edit must give a finding of its rule, or none at all.
func TestResults(t *testing.T) {
	const (
		release = `try(split("+", var.kubernetes_version)[0], "latest")`
		trigger = "triggers_replace = var.kubernetes_version"
		choice  = "length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains"
		list    = "sort(local.ids)"
		desired = "{ value = local.desired }"
		query   = `data "aws_instances" "members" {`
		group   = `resource "aws_autoscaling_group" "g" {`
		refresh = "instance_refresh {\n    strategy = \"Rolling\"\n  }"
		wrap    = `var.bootstrap_format == "cloud-config" ?`
		hidden  = query + "\ninstance_tags = var.captf_cluster_outputs.tags"
		healthy = "length(local.ids) == local.desired && length(local.unwell) == 0"
		minimum = "var.autoscaling.min : var.replicas"
		pair    = `"${k}=${v}"`
	)
	for rule, edits := range map[string]variants{
		"": {
			"health without states":  {"local.words[m.instance_state]", `"running"`, healthy, "local.desired == 0 || length(local.ids) > 0"},
			"nothing":                nil,
			"rejected autoscaling":   requiring("!var.autoscaling.enabled"),
			"a rejected minimum":     requiring("!var.autoscaling.enabled || var.autoscaling.min > 0"),
			"rejected labels":        requiring("length(var.node_labels) == 0"),
			"a rejected size":        requiring("var.replicas <= 10", list, "sort(slice(local.ids, 0, min(100, length(local.ids))))"),
			"a version or an image":  requiring(`var.kubernetes_version != null || var.instance_type == "a"`),
			"a table of releases":    {"data.aws_ami.node.id", `{ "v1.30.2" = "a", "v1.31.4" = "b", "v1.31.5" = "c", latest = "d" }[local.release]`},
			"a distribution's image": {"node-${local.release}-*", `${try(strcontains(var.kubernetes_version, "+"), false) ? "rke2" : "node"}-${local.release}-*`},
			"an allowed label":       {"${labels}", "node.kubernetes.io/lifecycle=spot,${labels}"},
			"labels in a variable":   {"--node-labels=${labels}", "; L='${labels}'; kubelet --node-labels=$L"},
			"a flag for each label":  {`join(",",`, `join(" --node-labels=",`},
			"a wrapped payload":      {"payload = var.bootstrap_data", `payload = join("\n", regexall(".{1,76}", var.bootstrap_data))`},
			"compressed user data":   {"base64encode(local.multipart)", "base64gzip(local.multipart)"},
			"an unknown filter":      {query, query + "\ninstance_tags = { Team = \"a\" }"},
			"a fixed pool's input":   {desired, "{ value = var.autoscaling.enabled ? local.desired : var.replicas }"},
		},
		"pool/apply-fails": {
			"null in a text":        {release, `split("+", "v${var.kubernetes_version}")[0]`},
			"a rejected null":       requiring("var.kubernetes_version != null"),
			"the first member":      adding("locals { first = var.replicas == 0 ? null : local.ids[0] }"),
			"a second zone":         adding("locals { second = local.domains[1] }"),
			"a missing state":       {`stopping = "stopped", `, ""},
			"a need of labels":      adding("locals { first = keys(var.node_labels)[0] }"),
			"a need of convergence": requiring("length(local.ids) == local.desired"),
		},
		"pool/zero-replicas": {
			"the first member":      adding("locals { first = local.ids[0] }"),
			"whatever the settings": requiring(`var.replicas > 0 && var.instance_type != ""`),
			"unknown members":       {query, hidden, healthy, "length(local.ids) > 0", "local.desired > 0 && length(local.ids) == 0", "false"},
		},
		"pool/domains-empty": {
			"three zones needed": requiring("length(var.failure_domains) >= 3"),
			"a rejected version": requiring(`startswith(var.kubernetes_version, "v2")`, choice, "var.failure_domains"),
		},
		"pool/labels-restricted": {"unknown labels too": {"in local.labels", "in merge(var.captf_cluster_outputs.labels, var.node_labels)"}},
		"pool/bootstrap-gzip":    {"an unknown branch": {"payload = var.bootstrap_data", `payload = var.captf_cluster_outputs.x ? base64decode(var.bootstrap_data) : " ${base64decode(var.bootstrap_data)}"`}},
		"pool/size-mismatch": {
			"a rejected name":     requiring("length(var.machinepool_name) < 9", "? var.autoscaling.max :", "? var.autoscaling.max + 1 :"),
			"headroom":            {"? var.autoscaling.max :", "? var.autoscaling.max + 1 :"},
			"a cap":               {"? var.autoscaling.max :", "? min(100, var.autoscaling.max) :"},
			"a switch by minimum": {"var.autoscaling.enabled ? var.autoscaling.max", "var.autoscaling.min > 0 ? var.autoscaling.max"},
			"a schedule":          adding("resource \"aws_autoscaling_schedule\" \"s\" {\nmin_size = 0\n}"),
		},
		"pool/domains-mismatch": {
			"the cluster's first": {choice, "coalescelist(var.cluster_failure_domains, var.failure_domains)"},
			"a union":             {choice, "distinct(concat(var.cluster_failure_domains, var.failure_domains))"},
			"ignored changes":     {"[desired_capacity]", "[desired_capacity, vpc_zone_identifier]"},
		},
		"pool/version-suffix": {
			"one distribution": {release, `try(replace(var.kubernetes_version, "/\\+rke2r\\d+/", ""), "latest")`},
			"a comparison":     {"= var.instance_type", `= var.kubernetes_version == "v1.30.2" ? "a" : "b"`},
			"a fallback":       {"data.aws_ami.node.id", `try({ "v1.30.2" = "a" }[var.kubernetes_version], "b")`},
			"a package":        {"payload = var", "v = coalesce(var.kubernetes_version, \"-\")\npayload = var", "--part--", "packages: [kubelet=${v}]\n--part--"},
		},
		"pool/upgrade-incomplete": {
			"the patch alone":       {trigger, `triggers_replace = try(split(".", var.kubernetes_version)[2], "")`},
			"a conditional trigger": {trigger, "triggers_replace = var.autoscaling.enabled ? null : var.kubernetes_version"},
			"a conditional refresh": {refresh, "dynamic \"instance_refresh\" {\nfor_each = var.autoscaling.enabled ? [] : [1]\ncontent {\nstrategy = \"Rolling\"\n}\n}"},
			"a suspended refresh":   {group, group + "\nsuspended_processes = [\"InstanceRefresh\"]"},
			"protected instances":   {group, group + "\nprotect_from_scale_in = true"},
			"an image by minor":     {"node-${local.release}-*", "node-${substr(local.release, 0, 5)}*"},
		},
		"pool/bootstrap-rolls": {
			"one format": {trigger, `triggers_replace = [var.kubernetes_version, var.bootstrap_format == "ignition" ? sha1(var.bootstrap_data) : ""]`},
			"one mode":   {`"$Latest"`, `var.autoscaling.enabled ? aws_launch_template.lt.latest_version : "$Latest"`},
		},
		"pool/labels-roll": {"their number": {trigger, "triggers_replace = [var.kubernetes_version, length(var.node_labels)]"}},
		"pool/bootstrap-mismatch": {
			"a decoded part":   {"payload = var.bootstrap_data", "payload = base64decode(var.bootstrap_data)"},
			"an appended key":  {"base64encode(local.multipart)", `base64encode("${base64decode(var.bootstrap_data)}\nruncmd: [kubelet ${jsonencode(local.labels)}]")`},
			"another boundary": {`boundary="part"`, `boundary="other"`},
			"nothing for gzip": {"payload = var.bootstrap_data", `payload = try(base64encode(base64decode(var.bootstrap_data)), "")`},
		},
		"pool/labels-mismatch": {
			"spaces":                  {`join(",",`, `join(" ",`},
			"colons":                  {pair, `"${k}:${v}"`},
			"keys alone":              {pair, "k"},
			"swapped":                 {pair, `"${v}=${k}"`},
			"lower case":              {pair, "lower(" + pair + ")"},
			"no empty values":         {pair, pair + ` if v != ""`},
			"no prefixes":             {pair, pair + ` if !strcontains(k, "/")`},
			"JSON":                    {`join(",", [for k, v in local.labels : "${k}=${v}"])`, "jsonencode(local.labels)"},
			"a comment":               {"  content: KUBELET", "  # content: KUBELET"},
			"none for gzip":           {wrap, `!startswith(var.bootstrap_data, "H4sI") && ` + wrap},
			"a file that is not read": {"/etc/default/kubelet", "/etc/pool", "KUBELET_EXTRA_ARGS=--node-labels=", ""},
			"an unknown part":         {"payload = var", "x = var.captf_cluster_outputs.x\npayload = var", "${labels}", "kubernetes.io/role=${x},${labels}"},
		},
		"output/members-mismatch": {
			"the first thousand": {list, "sort(slice(local.ids, 0, min(1000, length(local.ids))))"},
			"none at zero":       {list, "sort(var.replicas == 0 ? [] : local.ids)"},
			"terminated ones":    {`"stopping", "stopped"]`, `"stopping", "stopped", "terminated"]`, "words   = {", `words = { terminated = "terminated",`},
			"the current image":  {query, query + "\nfilter {\nname = \"image-id\"\nvalues = [data.aws_ami.node.id]\n}"},
			"the current zones":  {query, query + "\nfilter {\nname = \"availability-zone\"\nvalues = local.domains\n}"},
			"the whole cluster":  {"tag:aws:autoscaling:groupName", "tag:Cluster", "[var.machinepool_name]", "[var.captf_cluster.name]"},
		},
		"output/provider-id-mismatch": {
			"no zone":                {"${m.availability_zone}/", ""},
			"an address":             {"${m.id}", "${m.private_ip}"},
			"capitals":               {"${m.id}", "${upper(m.id)}"},
			"other IDs in instances": {"value = local.members", "value = [for id in local.ids : { provider_id = basename(id) }]"},
		},
		"output/replicas-mismatch": {
			"the minimum":  {desired, "{ value = aws_autoscaling_group.g.min_size }"},
			"clamped":      {desired, "{ value = min(local.desired, aws_autoscaling_group.g.max_size) }"},
			"at least one": {desired, "{ value = max(local.desired, 1) }"},
		},
		"output/health-mismatch": {
			"states left out":    {" && length(local.unwell) == 0", ""},
			"capacity left out":  {"length(local.ids) == local.desired && ", ""},
			"stopped as running": {`stopped = "stopped" }`, `stopped = "running" }`},
			"never the worst":    {": local.worst", `: "running"`},
			"no reasons":         {"reasons = local.unwell", "reasons = []"},
			"stopped at zero":    {": local.worst", `: local.desired == 0 ? "stopped" : local.worst`},
		},
		"output/health-pending": {
			"unknown members at zero": {query, hidden, "local.desired > 0 && ", ""},
			"too few unknown members": {query, hidden, "length(local.ids) == 0 ?", "length(local.ids) < local.desired ?"},
			"one that starts":         {"length(local.ids) == 0 ?", `contains(local.members[*].state, "pending") ?`},
		},
		"output/invalid-value": {
			"the cloud's words":   {"local.words[m.instance_state]", "m.instance_state"},
			"an empty ID":         {"aws_autoscaling_group.g.arn", `""`},
			"a text for a list":   {list, `join(",", sort(local.ids))`},
			"a text for a number": {desired, "{ value = tostring(local.desired) }"},
		},
	} {
		for name, pairs := range edits {
			t.Run(rule+" "+name, func(t *testing.T) {
				sweep.SkipUnlessIncluded(t)
				text := observant()
				for pair := range slices.Chunk(pairs, 2) {
					require.Contains(t, text, pair[0])
					text = strings.Replace(text, pair[0], pair[1], 1)
				}

				findings := Evaluate(input(t, text, module.Terraform)).Findings
				if rule == "" {
					assert.Empty(t, describe(findings))
					return
				}
				assert.Contains(t, lists.Map(findings, func(f model.Finding) string { return f.Rule }), rule)
			})
		}
	}
}

func TestProviderIDsAsKeys(t *testing.T) {
	const list = `sort(keys({ for m in local.members : "azure://${azurerm_linux_virtual_machine_scale_set.set.id}/virtualMachines/${m.%s}" => m }))`
	const output = `output "instances" { value = [for id in local.ids : { provider_id = id }] }`
	testMutations(t, azurePool(output, `output "instances" { value = [] }`), []mutation{
		{name: "instance ID", old: "sort(local.ids)", new: fmt.Sprintf(list, "instance_id")},
		{name: "UUID", old: "sort(local.ids)", new: fmt.Sprintf(list, "virtual_machine_id"), want: []string{"error output/provider-id-mismatch"}},
	})
}

// TestReuse compares runs that share their results with runs that do not.
func TestReuse(t *testing.T) {
	for _, files := range []string{observant(), singleMachinesPool(), published(t, "aws"), published(t, "google"), published(t, "azure"), published(t, "oci")} {
		in := input(t, files, module.Terraform)
		for _, s := range in.scenarios().all {
			alone := trial.New(in.Module, in.Contract).Start(s.Inputs, s.Cloud)
			assert.Equal(t, everything(alone), everything(s.Run), s.description)
		}
	}
}

func everything(run *trial.Run) []string {
	out := []string{fmt.Sprint(run.Failures())}
	for _, o := range contract.V1Alpha1().Outputs {
		out = append(out, trial.KnownText(run.Output(o.Name)))
	}
	for _, r := range run.Resources() {
		for _, a := range r.Arguments {
			out = append(out, r.Address, a.Path, trial.KnownText(a.Value))
		}
	}
	return out
}

func TestTrialsEnd(t *testing.T) {
	for name, expr := range map[string]string{
		"nested loops":                   "[for a in range(var.replicas * 300) : [for b in range(900) : [for c in range(900) : c]]]",
		"a template that renders itself": `templatefile("${path.module}/self.tftpl", {})`,
	} {
		t.Run(name, func(t *testing.T) {
			files := minimalModule + "locals { large = " + expr + " }\n-- module/self.tftpl --\n${templatefile(\"self.tftpl\", {})}\n"
			result := model.Run([]Rule{poolApplyFails()}, input(t, files, module.Terraform))
			assert.Empty(t, result.Findings)
			require.Len(t, result.NotEvaluated, 1)
			assert.Equal(t, "unknown-value", result.NotEvaluated[0].ID)
		})
	}
}

func TestCausesAreRules(t *testing.T) {
	all := lists.Map(Rules(), func(r Rule) string { return r.ID })
	for rule, causes := range symptom.ExplainedBy {
		assert.Contains(t, all, rule)
		assert.Subset(t, all, causes)
	}
}

func TestAnInfoHidesNoOtherMistake(t *testing.T) {
	findings := []model.Finding{
		{Rule: "output/null-literal", Severity: model.Info},
		{Rule: "output/replicas-mismatch", Severity: model.Warning},
	}
	shown, _ := symptom.Split(findings)
	assert.Equal(t, findings, shown)
}

// TestReuseChangesNoResult compares each situation with a run that shares nothing with the others.
func TestReuseChangesNoResult(t *testing.T) {
	for name, files := range map[string]string{"aws": awsPool(), "google": googlePool(), "hcloud": hetznerPool()} {
		in := input(t, files, module.Terraform)
		for _, s := range in.scenarios().all {
			alone := &scenario{Run: trial.New(in.Module, in.Contract).Start(s.Inputs, s.Cloud)}
			assert.Equal(t, sketchResults(in, alone), sketchResults(in, s), "%s with %s", name, s.description)
		}
	}
}

func sketchResults(in *Input, s *scenario) []string {
	var lines []string
	for _, f := range s.Failures() {
		lines = append(lines, fmt.Sprint(f.Cause, f.At))
	}
	for _, r := range s.Resources() {
		for _, a := range r.Arguments {
			lines = append(lines, r.Address+"."+a.Path+" = "+trial.KnownText(a.Value))
		}
	}
	for _, o := range in.Module.Outputs {
		lines = append(lines, o.Name+" = "+trial.KnownText(s.Output(o.Name)))
	}
	return lines
}

func TestNumbersInTemplatesAreSpelledAsByHCL(t *testing.T) {
	for _, number := range []string{"0", "-0", "1", "-7", "1e3", "2147483647", "2147483648", "1e30", "1.5", "6 / 2", "1 / 3"} {
		in := input(t, "-- module/main.tf --\noutput \"x\" { value = \"n${"+number+"}\" }\n", module.Terraform)
		want, diags := in.Module.Output("x").Value.Expr.Value(nil)
		require.Empty(t, diags)
		assert.Equal(t, want.AsString(), trial.KnownText(in.scenarios().typicalPool.Output("x")))
	}
}
