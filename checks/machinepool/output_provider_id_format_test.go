package machinepool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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

func TestProviderIDsOfDistributions(t *testing.T) {
	const usual = `"hcloud://${m.id}"`
	tests := []struct {
		name, pool, old, new string
		// wantAdvice is empty for a sound module.
		wantAdvice string
	}{
		{name: "RKE2", pool: hetznerPool(), old: usual, new: `"rke2://${m.name}"`},
		{name: "K3s", pool: openStackPool(), old: `"openstack:///${m.id}"`, new: `"k3s://${m.name}"`},
		{name: "a scaling group", pool: awsPool(), old: `"aws:///${data.aws_instance.member[id].availability_zone}/${id}"`, new: `"rke2://${id}"`},
		{name: "format", pool: hetznerPool(), old: usual, new: `format("%s://%s", lower("K3S"), m.name)`},
		{name: "a branch", pool: hetznerPool(), old: usual, new: `try(strcontains(var.kubernetes_version, "+rke2"), false) ? "rke2://${m.name}" : ` + usual},
		{name: "three slashes", pool: hetznerPool(), old: usual, new: `"rke2:///${m.name}"`, wantAdvice: "use the form rke2://NAME for each entry"},
		{name: "a zone before the name", pool: hetznerPool(), old: usual, new: `"rke2://zone/${m.name}"`, wantAdvice: "use the form rke2://NAME for each entry"},
		{name: "two prefixes", pool: hetznerPool(), old: usual, new: `"k3s://hcloud://${m.id}"`, wantAdvice: "use the form k3s://NAME for each entry"},
		{name: "another word", pool: hetznerPool(), old: usual, new: `"rke://${m.name}"`, wantAdvice: "use the form hcloud://SERVER for each entry"},
		{
			name: "a wrong ID in the other branch", pool: hetznerPool(), old: usual,
			new: `try(strcontains(var.kubernetes_version, "+rke2"), false) ? "rke2://${m.name}" : "hcloud://${m.name}"`, wantAdvice: "build each ID from the id of each server",
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			in := input(t, edited(t, test.pool, edit(test.old, test.new)), module.Terraform)
			findings := Evaluate(in).Findings
			findings = append(of(findings, "output/provider-id-format"), of(findings, "output/provider-id-mismatch")...)
			if test.wantAdvice == "" {
				assert.Empty(t, findings)
				return
			}
			require.Len(t, findings, 1)
			assert.Equal(t, model.Error, findings[0].Severity)
			assert.Equal(t, test.wantAdvice, findings[0].Fix.Description)
		})
	}

	notes := evaluated(t, edited(t, hetznerPool(), edit(usual, `"rke2://${m.name}"`))).NotEvaluated
	require.Len(t, notes, 1)
	assert.Contains(t, notes[0].Because, "rke2://NAME contain the name of a Node, which is unknown")
}
