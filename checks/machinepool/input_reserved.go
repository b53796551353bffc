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
			Title: "A variable has a reserved name",
			Why: "The Cluster API Terraform provider (CAPTF) reserves the variable names that begin with captf_. Terraform reserves the names of " +
				"the meta-arguments of a module block, such as count and source. A TerraformMachinePool cannot set a variable that has a reserved " +
				"name.",
			Fix:    "Rename the variable. The new name must not begin with captf_, and must not be the name of a meta-argument.",
			Source: "tfcapi-lint input/reserved",
			Fails:  model.Example{Args: lintArgs, Files: inputReservedFails},
			Passes: model.Example{Args: lintArgs, Files: inputReservedPasses},
		},
		Check: eachUserVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			f := newFinding(v.Block.DefRange(), "var."+v.Name, "")
			switch {
			case in.Contract.Reserved(v.Name):
				f.Message = "var." + v.Name + " uses the prefix " + in.Contract.ReservedPrefix + ", which the Cluster API Terraform provider reserves, " +
					"so no TerraformMachinePool can set this variable"
			case slices.Contains(in.Contract.Meta, v.Name):
				f.Message = "var." + v.Name + " has a name that is reserved in module blocks, so Terraform and OpenTofu reject the variable"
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
