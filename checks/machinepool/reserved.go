package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputReserved() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/reserved", Severity: model.Error,
			Title:  "A variable has a reserved name",
			Why:    "The contract reserves names that begin with captf_, and Terraform reserves the meta-arguments of module blocks. No manifest can set such a variable.",
			Fix:    "Rename the variable.",
			Source: "tfcapi-lint input/reserved",
			Fails:  model.Example{Args: lintArgs, Files: inputReservedFails},
			Passes: model.Example{Args: lintArgs, Files: inputReservedPasses},
		},
		Check: eachUserVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			f := newFinding(v.Block.DefRange(), "var."+v.Name, "")
			switch {
			case in.Contract.Reserved(v.Name):
				f.Message = v.Name + " uses the prefix " + in.Contract.ReservedPrefix + ", which belongs to the contract: no object can set it"
			case slices.Contains(in.Contract.Meta, v.Name):
				f.Message = v.Name + " is reserved in module blocks: Terraform and OpenTofu reject a variable with this name"
			default:
				return
			}
			out.Report(withAdvice(f, "rename the variable"))
		}),
	}
}

const inputReservedFails = `-- module/variables.tf --
variable "captf_region" {
  type    = string
  default = "eu-west-1"
}
`

const inputReservedPasses = `-- module/variables.tf --
variable "region" {
  type    = string
  default = "eu-west-1"
}
`
