package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputRequired() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/required", Severity: model.Error,
			Title:  "A contract input is not declared",
			Why:    "The generated root module passes every input of the contract; an argument that the module does not declare fails the plan.",
			Fix:    "Declare the variable, even if the module does not use it.",
			Source: "CAPTF MachinePool role, Inputs; tfcapi-lint input/required",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Inputs {
				if want.Name != contract.Tags && in.Module.Variable(want.Name) == nil {
					out.Report(missingInputFinding(in, want, "contract input %s is not declared: the root module passes it, and the plan fails", want.Name))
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
