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
			Fails:  model.Example{Args: lint, Files: inputReservedFails},
			Passes: model.Example{Args: lint, Files: inputReservedPasses},
		},
		Check: eachOwnVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			f := found(v.Block.DefRange(), "var."+v.Name, "")
			switch {
			case in.Contract.Reserved(v.Name):
				f.Message = v.Name + " uses the prefix " + in.Contract.ReservedPrefix + ", which belongs to the contract: no object can set it"
			case slices.Contains(in.Contract.Meta, v.Name):
				f.Message = v.Name + " is reserved in module blocks: Terraform and OpenTofu reject a variable with this name"
			default:
				return
			}
			out.Report(cure(f, "rename the variable", nil))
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

func inputWrongRole() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/wrong-role", Severity: model.Warning,
			Title:  "A variable belongs to another role",
			Why:    "The controller sets this input for modules of another role only. In a pool it stays at its default; without one, every plan fails.",
			Fix:    "Remove the variable, or rename it if it is a custom input.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: inputWrongRoleFails},
			Passes: model.Example{Args: lint, Files: inputWrongRolePasses},
		},
		Check: eachOwnVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			role, other := in.Contract.OtherRoles[v.Name]
			if !other {
				return
			}
			f := found(v.Block.DefRange(), "var."+v.Name, "%s is an input of the %s role: the controller never sets it for a pool", v.Name, role)
			if v.Default == nil {
				f.Message += ", and it has no default"
				f.Related = append(f.Related, model.Related{Rule: "input/user-variable-default", Subject: f.Subject, Position: f.Position})
			}
			out.Report(cure(f, "remove or rename the variable", nil))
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

func inputUserVariableDefault() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/user-variable-default", Severity: model.Warning,
			Title:  "A user variable has no default",
			Why:    "The plan fails for every pool that does not set the variable. If that is intended, use --allow-warning.",
			Fix:    "Give the variable a default.",
			Source: "tfcapi-lint input/user-variable-default",
			Fails:  model.Example{Args: lint, Files: inputUserVariableDefaultFails},
			Passes: model.Example{Args: lint, Files: inputReservedPasses},
		},
		Check: eachOwnVariable(func(in *Input, v *module.Variable, out *model.Sink) {
			if _, other := in.Contract.OtherRoles[v.Name]; other || v.Default != nil || in.Contract.Reserved(v.Name) {
				return
			}
			f := found(v.Block.DefRange(), "var."+v.Name, "%s has no default: the plan fails for every pool that does not set it", v.Name)
			out.Report(cure(f, "add a default", nil))
		}),
	}
}

const inputUserVariableDefaultFails = `-- module/variables.tf --
variable "instance_type" {
  type = string
}
`
