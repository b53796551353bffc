package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputRequired() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/required", Severity: model.Error,
			Title: "A variable that the Cluster API Terraform provider sets is not declared",
			Why: "The Cluster API Terraform provider (CAPTF) passes the same set of input variables to every MachinePool module. Terraform rejects " +
				"an argument for which the module declares no variable, so every plan fails.",
			Fix:    "Declare the variable with the type that the finding gives, even if the module does not use the variable.",
			Source: "CAPTF MachinePool role, Inputs; tfcapi-lint input/required",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Inputs {
				if want.Name != contract.Tags && in.Module.Variable(want.Name) == nil {
					out.Report(missingInputFinding(in, want, "var.%s is not declared, but the Cluster API Terraform provider passes this variable to the module, "+
						"so every Terraform plan fails", want.Name))
				}
			}
		},
	}
}

const inputRequiredFails = `-- module/variables.tf --
variable "replicas" {
  type = number
}
`
