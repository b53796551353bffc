package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputProviderIDFormat() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/provider-id-format", Severity: model.Error,
			Title: "Provider IDs do not match the cloud's format",
			Why: "Each entry must equal spec.providerID of its Node byte for byte. Otherwise the Node never gets a nodeRef, keeps its " +
				"uninitialized taint and is deleted in the end. If the prefix may be meant, or is never used, the finding is an info.",
			Fix:    "Build the ids in the form that the cloud controller manager uses.",
			Source: "CAPTF MachinePool role, provider_id_list (output) 2",
			Fails:  model.Example{Args: lint, Files: outputProviderIDFormatFails},
			Passes: model.Example{Args: lint, Files: outputProviderIDFormatPasses},
		},
		Check: checkProviderIDFormat,
	}
}

func checkProviderIDFormat(in *Input, out *model.Sink) {
	list, ok := in.observedOutput(contract.ProviderIDList, out)
	if !ok {
		return
	}
	cloud := table.CloudOf(in.sinks()[0].Resource().Type)
	if cloud == nil {
		return
	}

	const subject = "output." + contract.ProviderIDList
	form := cloud.ID
	advice := "use the form " + form.Form
	tried := texts(in.withStandIns(in.trials().usual).Output(contract.ProviderIDList))

	// The source has the place of a prefix, and those that no situation uses.
	written := shape.Elements(list)
	reported := false
	for _, a := range written {
		prefix := shape.TextPrefix(a.Node)
		if !strings.Contains(prefix, "://") || form.Admits(prefix) {
			continue
		}

		f := atNode(a.Node, list.Expr.Range(), subject,
			"provider IDs begin with %q, but Nodes of this cloud have the form %s: a Node whose id differs is never recognised", prefix, form.Form)
		used := len(written) == 1 || slices.ContainsFunc(tried, func(id string) bool { return strings.HasPrefix(id, prefix) })
		if !used || in.mayMeanPrefix(prefix) {
			f.Severity = model.Info
		}
		out.Report(cure(f, advice, nil))
		reported = true
	}
	if reported || len(tried) == 0 {
		return
	}

	if beginning, _, _ := strings.Cut(tried[0], trial.Gap); !form.Admits(beginning) {
		f := found(list.Expr.Range(), subject, "provider IDs lack %q: Nodes of this cloud have the form %s, so none of them is ever recognised", form.Prefix, form.Form)
		if in.mayMeanPrefix(beginning) {
			f.Severity = model.Warning
		}
		out.Report(cure(f, advice, nil))
	}
}

// mayMeanPrefix reports a prefix that may be right for another of the module's groups, or for its own kubelets.
func (in *Input) mayMeanPrefix(prefix string) bool {
	for _, sink := range in.sinks() {
		if cloud := table.CloudOf(sink.Resource().Type); cloud == nil || cloud.ID.Admits(prefix) {
			return true
		}
	}
	return in.setsOwnProviderID()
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
