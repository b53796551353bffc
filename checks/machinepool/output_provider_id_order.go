package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputProviderIDOrder() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/provider-id-order", Severity: model.Warning,
			Title: "distinct() does not sort provider_id_list",
			Why: "distinct() removes duplicates from a list, but does not sort it. If the cloud returns the instances in a different order, a " +
				"Terraform refresh shows a change in the provider_id_list output although the instances are the same. The pool itself is not " +
				"affected, because the Cluster API Terraform provider (CAPTF) sorts the list before using it.",
			Fix:    "Wrap the value of the provider_id_list output in sort().",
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
