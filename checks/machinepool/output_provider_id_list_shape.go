package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputProviderIDListShape() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/provider-id-list-shape", Severity: model.Warning,
			Title: "The provider_id_list output is missing or unsorted",
			Why: "The Cluster API Terraform provider (CAPTF) learns the instances of a pool from the provider_id_list output, so a missing output " +
				"is an error. If the order of the list changes between refreshes, every Terraform plan shows a difference. The rule accepts any " +
				"expression with a stable order, such as sort() or keys(). CAPTF's own linter, tfcapi-lint, checks only the output's own " +
				"expression, and warns if the list is sorted elsewhere, for example in a locals block. This rule reports such a list with the " +
				"severity info.",
			Fix: "Declare an output named provider_id_list with the provider ID of every instance that is not terminated, and wrap its value in " +
				"sort().",
			Source: "CAPTF MachinePool role, provider_id_list (output); tfcapi-lint output/provider-id-list-shape",
			Fails:  model.Example{Args: lintArgs, Files: outputProviderIDListFails},
			Passes: model.Example{Args: lintArgs, Files: outputProviderIDListPasses},
		},
		Check: checkProviderIDList,
	}
}

func checkProviderIDList(in *Input, out *model.Sink) {
	want, _ := in.Contract.Output(contract.ProviderIDList)
	if in.Module.Output(want.Name) == nil {
		out.Report(withSeverity(missingOutputFinding(in, want, "output.%s is not declared, but the Cluster API Terraform provider needs this output to "+
			"learn the provider IDs of the pool's instances", want.Name), model.Error))
		return
	}
	list, ok := in.outputExpr(want.Name)
	if !ok {
		return
	}
	at := list.Expr.Range()
	f := withFix(newFinding(at, "output."+want.Name, ""), "wrap the expression in sort()", in.wrapEdits(list, "sort(", ")"))
	ordering := shape.OrderOf(list)
	wrappedInDistinct := ordering.Distinct // distinct() does not sort, but that mistake has a finding of its own.
	orderedElsewhere := ordering.Named     // For example, value = local.sorted_ids.
	switch {
	case ordering.Order == shape.Unstable && !wrappedInDistinct:
		f.Message = "provider_id_list keeps the order of the cloud API's response, which can differ between refreshes, " +
			"so a plan can show a change although the instances are the same"
	case orderedElsewhere && (ordering.Order == shape.Stable || wrappedInDistinct):
		f.Severity = model.Info
		f.Message = "tfcapi-lint, the linter of the Cluster API Terraform provider, will warn about the order of provider_id_list. " +
			"The list is already sorted elsewhere, but tfcapi-lint checks only the output's own expression"
	default:
		return
	}
	out.Report(f)
}

const outputProviderIDListFails = `-- module/outputs.tf --
data "aws_instances" "members" {}
output "provider_id_list" {
  value = [for id in data.aws_instances.members.ids : "aws:///eu-west-1a/${id}"]
}
`

const outputProviderIDListPasses = `-- module/outputs.tf --
data "aws_instances" "members" {}
output "provider_id_list" {
  value = sort([for id in data.aws_instances.members.ids : "aws:///eu-west-1a/${id}"])
}
`
