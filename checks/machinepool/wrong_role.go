package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputWrongRole() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/wrong-role", Severity: model.Warning,
			Title:  "A variable belongs to another role",
			Why:    "The controller sets this input for modules of another role only. In a pool it stays at its default; without one, every plan fails.",
			Fix:    "Remove the variable, or rename it if it is a custom input.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: inputWrongRoleFails},
			Passes: model.Example{Args: lintArgs, Files: inputWrongRolePasses},
		},
		Check: eachUserVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			role, other := in.Contract.OtherRoles[v.Name]
			if !other {
				return
			}
			f := newFinding(v.Block.DefRange(), "var."+v.Name, "%s is an input of the %s role: the controller never sets it for a pool", v.Name, role)
			if v.Default == nil {
				f.Message += ", and it has no default"
				f.Related = append(f.Related, model.Related{Rule: "input/user-variable-default", Subject: f.Subject, Position: f.Position})
			}
			out.Report(withAdvice(f, "remove or rename the variable"))
		}),
	}
}

const inputWrongRoleFails = `-- module/variables.tf --
variable "machine_name" {
  type    = string
  default = ""
}
`

const inputWrongRolePasses = `-- module/variables.tf --
variable "machinepool_name" {
  type = string
}
`
