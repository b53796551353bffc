package machinepool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestBareProviderIDs(t *testing.T) {
	const id = `"aws:///${data.aws_instance.member[id].availability_zone}/${id}"`
	const instances = "data \"aws_instance\" \"m\" {\nfor_each = toset(data.aws_instances.members.ids)\ninstance_id = each.key\n}"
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
