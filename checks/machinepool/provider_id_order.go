package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputProviderIDOrder() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/provider-id-order", Severity: model.Info,
			Title: "distinct() does not sort provider_id_list",
			Why: "distinct() removes duplicates and leaves the order as it was. The controller sorts what it writes, so only the plan is noisy: an " +
				"apply -refresh-only can show a difference with the same instances.",
			Fix:    "Wrap the expression in sort().",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: outputProviderIDOrderFails},
			Passes: model.Example{Args: lintArgs, Files: outputProviderIDListPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			list, ok := in.outputExpr(contract.ProviderIDList)
			if !ok {
				return
			}
			if o := shape.OrderOf(list); o.Distinct && o.Order == shape.Unstable {
				f := newFinding(list.Expr.Range(), "output."+contract.ProviderIDList, "distinct() does not sort provider_id_list, so a refresh can show a difference for the same instances")
				out.Report(withFix(f, "wrap the expression in sort()", in.wrapEdits(list, "sort(", ")")))
			}
		},
	}
}

const outputProviderIDOrderFails = `-- module/outputs.tf --
data "aws_instances" "members" {}
output "provider_id_list" {
  value = distinct([for id in data.aws_instances.members.ids : "aws:///eu-west-1a/${id}"])
}
`
