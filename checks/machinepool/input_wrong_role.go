package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputWrongRole() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/wrong-role", Severity: model.Warning,
			Title: "A variable is an input of machine or cluster modules, not of MachinePool modules",
			Why: "The Cluster API Terraform provider (CAPTF) runs three kinds of modules, for clusters, single machines and MachinePools, and " +
				"passes different variables to each kind. CAPTF never sets the reported variable for a MachinePool module. The variable therefore " +
				"keeps its default, and if it has no default, every Terraform plan fails.",
			Fix:    "Remove the variable. If you meant it as a setting of your own, give it a different name.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: inputWrongRoleFails},
			Passes: model.Example{Args: lintArgs, Files: inputWrongRolePasses},
		},
		Check: eachUserVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			role, other := in.Contract.OtherRoles[v.Name]
			if !other {
				return
			}
			f := newFinding(v.Block.DefRange(), "var."+v.Name, "var.%s is an input that the Cluster API Terraform provider passes to %s modules, "+
				"but never to a MachinePool module", v.Name, role)
			if v.Default == nil {
				f.Message += ". The variable has no default, so the Terraform plan fails"
				f.Related = append(f.Related, model.Related{Rule: "input/user-variable-default", Subject: f.Subject, Position: f.Position})
			}
			out.Report(withAdvice(f, "remove the variable, or rename it if you meant it as a setting of your own"))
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
