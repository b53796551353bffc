package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputProviderIDFormat() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/provider-id-format", Severity: model.Info,
			Title: "Provider IDs do not match the cloud's format",
			Why: "Each entry must equal spec.providerID of its Node byte for byte. Otherwise the Node never gets a nodeRef, keeps its " +
				"uninitialized taint and is deleted in the end.",
			Fix:    "Build the ids in the form that the cloud controller manager uses.",
			Source: "CAPTF MachinePool role, provider_id_list (output) 2",
			Fails:  model.Example{Args: lint, Files: outputProviderIDFormatFails},
			Passes: model.Example{Args: lint, Files: outputProviderIDFormatPasses},
		},
		Check: checkProviderIDFormat,
	}
}

// providerIDForms says how the ids of a cloud begin, by the prefix of its
// resource types. not is what must not follow.
var providerIDForms = []struct{ types, begin, not, form string }{
	{"aws_", "aws:///", "", "aws:///ZONE/INSTANCE"},
	{"google_", "gce://", "/", "gce://PROJECT/ZONE/NAME"},
	{"azurerm_", "azure://", "", "azure:///subscriptions/.../virtualMachineScaleSets/SET/virtualMachines/N"},
	{"oci_", "oci://", "/", "oci://OCID"},
	{"openstack_", "openstack://", "", "openstack:///INSTANCE"},
	{"digitalocean_", "digitalocean://", "/", "digitalocean://DROPLET"},
	{"hcloud_", "hcloud://", "/", "hcloud://SERVER"},
	{"linode_", "linode://", "/", "linode://INSTANCE"},
	{"vsphere_", "vsphere://", "/", "vsphere://UUID"},
}

func checkProviderIDFormat(in *Input, out *model.Sink) {
	list, ok := in.observedOutput(contract.ProviderIDList, out)
	if !ok {
		return
	}
	group := in.sinks()[0].Resource().Type
	for _, form := range providerIDForms {
		if !strings.HasPrefix(group, form.types) {
			continue
		}
		// The Nodes of OCI may have the OCID alone.
		if form.types != "oci_" && bareIDs(list, form.types) {
			f := found(list.Expr.Range(), "output."+contract.ProviderIDList,
				"provider IDs lack %q: Nodes of this cloud have the form %s, so none of them is ever recognised", form.begin, form.form)
			out.Report(rated(cure(f, "use the form "+form.form, nil), model.Warning))
		}
		for _, a := range shape.Elements(list) {
			begin := shape.TextPrefix(a.Node)
			rest, fits := strings.CutPrefix(begin, form.begin)
			if !strings.Contains(begin, "://") || fits && (form.not == "" || !strings.HasPrefix(rest, form.not)) {
				continue
			}
			f := atNode(a.Node, list.Expr.Range(), "output."+contract.ProviderIDList,
				"provider IDs begin with %q, but Nodes of this cloud have the form %s: a Node whose id differs is never recognised", begin, form.form)
			out.Report(cure(f, "use the form "+form.form, nil))
		}
	}
}

const outputProviderIDFormatFails = `-- module/outputs.tf --
resource "aws_autoscaling_group" "g" {}
data "aws_instances" "members" {}
output "provider_id_list" {
  value = sort([for id in data.aws_instances.members.ids : "aws://eu-west-1a/${id}"])
}
`

const outputProviderIDFormatPasses = `-- module/outputs.tf --
resource "aws_autoscaling_group" "g" {}
data "aws_instances" "members" {}
locals {
  prefix = "aws:///eu-west-1a"
}
output "provider_id_list" {
  value = sort([for id in data.aws_instances.members.ids : "${local.prefix}/${id}"])
}
`
