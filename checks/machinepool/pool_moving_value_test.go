package machinepool

import "testing"

func TestMovingValues(t *testing.T) {
	moving := []string{"warning pool/moving-value"}
	const (
		trigger   = "triggers_replace = var.kubernetes_version"
		withImage = "triggers_replace = [var.kubernetes_version, data.aws_ami.node.id]"
		pattern   = `"node-${local.release}-*"`
		variables = "-- module/variables.tf --\n"
		ownImage  = variables + "data \"aws_ami\" \"own\" {}\n"
	)
	triggeredBy := func(image string) string { return "triggers_replace = [var.kubernetes_version, " + image + "]" }
	filteredBy := func(filters string) []string {
		return []string{variables, variables + `data "aws_ami" "filtered" {
  most_recent = true
  dynamic "filter" {
    for_each = ` + filters + `
    content {
      name   = filter.key
      values = filter.value
    }
  }
}
`}
	}
	t.Run("aws", func(t *testing.T) {
		testMutations(t, awsPool(), []mutation{
			{name: "newest image in the trigger", old: trigger, new: withImage, want: moving},
			{name: "exact name", old: trigger, new: withImage, also: []string{pattern, `"node-${local.release}"`}},
			{name: "exact name by a condition", old: trigger, new: withImage, also: []string{pattern, `var.kubernetes_version == null ? "a" : "node-${local.release}"`}},
			{
				name: "wildcard in a default", old: trigger, new: withImage, want: moving,
				also: []string{pattern, `"${var.prefix}${local.release}"`, variables, variables + "variable \"prefix\" { default = \"node-*-\" }\n"},
			},
			{name: "fallback after an ID", old: trigger, new: triggeredBy("coalesce(data.aws_ami.own.id, data.aws_ami.node.id)"), also: []string{variables, ownImage}},
			{name: "fallback after a text", old: trigger, new: triggeredBy(`coalesce("node-${local.release}", data.aws_ami.node.id)`)},
			{name: "fallback of try after an ID", old: trigger, new: triggeredBy("try(data.aws_ami.own.id, data.aws_ami.node.id)"), also: []string{variables, ownImage}},
			{
				name: "fallback of try after a text that can fail", old: trigger, want: moving,
				new:  triggeredBy(`try("resolve:ssm:${var.image.parameter}", data.aws_ami.node.id)`),
				also: []string{variables, variables + "variable \"image\" { default = null }\n"},
			},
			{
				name: "fallback by a condition on an ID", old: trigger, also: []string{variables, ownImage},
				new: triggeredBy("data.aws_ami.own.id != null ? data.aws_ami.own.id : data.aws_ami.node.id"),
			},
			{
				name: "fallback after an optional attribute", old: trigger, also: []string{variables, ownImage}, want: moving,
				new: triggeredBy("coalesce(data.aws_ami.own.kernel_id, data.aws_ami.node.id)"),
			},
			{
				name: "pattern in an iterator", old: trigger, new: triggeredBy("data.aws_ami.filtered.id"), want: moving,
				also: filteredBy(`{ name = ["node-${local.release}-*"] }`),
			},
			{
				name: "exact name in an iterator, beside a pattern", old: trigger, new: triggeredBy("data.aws_ami.filtered.id"),
				also: filteredBy(`{ name = ["node-${local.release}"], description = ["built by *"] }`),
			},
			{name: "only one match allowed", old: trigger, new: withImage, also: []string{"most_recent = true", "most_recent = false"}},
			{name: "attribute that stays", old: trigger, new: "triggers_replace = [var.kubernetes_version, data.aws_ami.node.architecture]"},
			{
				name: "the payload takes the same path", old: `"$Latest"`, new: "aws_launch_template.lt.latest_version",
				want: []string{"error pool/bootstrap-rolls", "error pool/labels-roll"},
			},
			{
				name: "rotating timestamp", old: trigger, new: "triggers_replace = [var.kubernetes_version, time_rotating.weekly.id]", want: moving,
				also: []string{variables, variables + "resource \"time_rotating\" \"weekly\" { rotation_days = 7 }\n"},
			},
		})
	})
	const (
		image  = `"node-${replace(local.release, ".", "-")}"`
		family = variables + "data \"google_compute_image\" \"node\" { family = \"nodes-${local.release}\" }\n"
		latch  = "resource \"terraform_data\" \"image\" {\n  input = data.google_compute_image.node.self_link\n  triggers_replace = [var.kubernetes_version]\n" +
			"  lifecycle {\n    ignore_changes = [input]\n  }\n}\n"
	)
	t.Run("google", func(t *testing.T) {
		testMutations(t, googlePool(), []mutation{
			{name: "image family", old: image, new: "data.google_compute_image.node.self_link", also: []string{variables, family}, want: moving},
			{name: "image family, kept until an upgrade", old: image, new: "terraform_data.image.output", also: []string{variables, family + latch}},
			{
				name: "image by name", old: image, new: "data.google_compute_image.node.self_link",
				also: []string{variables, variables + "data \"google_compute_image\" \"node\" { name = \"node-${local.release}\" }\n"},
			},
			{
				name: "zones of the region", old: "zones = local.domains", new: "zones = data.google_compute_zones.all.names", want: moving,
				also: []string{variables, variables + "data \"google_compute_zones\" \"all\" {}\n"},
			},
		})
	})
}
