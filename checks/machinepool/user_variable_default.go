package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputUserVariableDefault() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/user-variable-default", Severity: model.Warning,
			Title:  "A user variable has no default",
			Why:    "The plan fails for every pool that does not set the variable. If that is intended, use --allow-warning.",
			Fix:    "Give the variable a default.",
			Source: "tfcapi-lint input/user-variable-default",
			Fails:  model.Example{Args: lintArgs, Files: inputUserVariableDefaultFails},
			Passes: model.Example{Args: lintArgs, Files: inputReservedPasses},
		},
		Check: eachUserVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			if _, other := in.Contract.OtherRoles[v.Name]; other || v.Default != nil || in.Contract.Reserved(v.Name) {
				return
			}
			f := newFinding(v.Block.DefRange(), "var."+v.Name, "%s has no default: the plan fails for every pool that does not set it", v.Name)
			out.Report(withAdvice(f, "add a default"))
		}),
	}
}

const inputUserVariableDefaultFails = `-- module/variables.tf --
variable "instance_type" {
  type = string
}
`
