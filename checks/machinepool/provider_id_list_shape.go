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
			Title: "provider_id_list is missing or unsorted",
			Why: "If the order changes between refreshes, every plan shows a difference. sort(), distinct(), keys() and other ordered expressions " +
				"satisfy the rule. tfcapi-lint checks only the output's own expression and warns when the list is sorted in a local; here that is " +
				"an info. A missing output is an error.",
			Fix:    "Wrap the expression of the output in sort().",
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
		out.Report(withSeverity(missingOutputFinding(in, want, "output %s is not declared: a pool must report every instance that is not terminated", want.Name), model.Error))
		return
	}
	list, ok := in.outputExpr(want.Name)
	if !ok {
		return
	}
	at := list.Expr.Range()
	f := withFix(newFinding(at, "output."+want.Name, ""), "wrap the expression in sort()", in.wrapEdits(list, "sort(", ")"))
	switch o := shape.OrderOf(list); {
	case o.Order == shape.Unstable && !o.Distinct:
		f.Message = "provider_id_list keeps the order of the cloud API's response, which can differ between refreshes"
	case o.Named && (o.Order == shape.Stable || o.Distinct): // Named: the order comes from a local or other reference.
		f.Severity = model.Info
		f.Message = "provider_id_list is sorted in the value that it references: that is correct, but tfcapi-lint checks only this expression and warns"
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
