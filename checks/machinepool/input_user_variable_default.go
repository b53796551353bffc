package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputUserVariableDefault() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/user-variable-default", Severity: model.Warning,
			Title: "One of the module's own variables has no default",
			Why: "The Cluster API Terraform provider (CAPTF) sets only the variables of its module contract by itself. Any other variable must " +
				"have a default, or be set in each TerraformMachinePool. Without a default, the Terraform plan fails for every pool that does not " +
				"set the variable.",
			Fix: "Give the variable a default. If every pool must set the variable, run lint with --allow-warning input/user-variable-default, " +
				"which lowers this warning to the severity info.",
			Source: "tfcapi-lint input/user-variable-default",
			Fails:  model.Example{Args: lintArgs, Files: inputUserVariableDefaultFails},
			Passes: model.Example{Args: lintArgs, Files: inputReservedPasses},
		},
		Check: eachUserVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			if _, other := in.Contract.OtherRoles[v.Name]; other || v.Default != nil || in.Contract.Reserved(v.Name) {
				return
			}
			f := newFinding(v.Block.DefRange(), "var."+v.Name, "var.%s has no default, so the Terraform plan fails for every TerraformMachinePool that does "+
				"not set this variable", v.Name)
			out.Report(withAdvice(f, "add a default to the variable block"))
		}),
	}
}

const inputUserVariableDefaultFails = `-- module/variables.tf --
variable "instance_type" {
  type = string
}
`
