package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputSensitive() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/sensitive", Severity: model.Warning,
			Title: "The variable bootstrap_data is not marked as sensitive",
			Why: "The Cluster API Terraform provider (CAPTF) passes the module bootstrap data that contains a token for joining the cluster. " +
				"Unless the variable is marked as sensitive, Terraform prints the token in its plans, and anyone who can read the logs of CAPTF's " +
				"Jobs can see it.",
			Fix:    "Set sensitive = true in the variable block of bootstrap_data.",
			Source: "CAPTF MachinePool role, Minimal skeleton; tfcapi-lint input/sensitive",
			Fails:  model.Example{Args: lintArgs, Files: inputSensitiveFails},
			Passes: model.Example{Args: lintArgs, Files: inputSensitivePasses},
		},
		Check: eachInput(func(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
			if !want.Sensitive || boolArgument(v.Sensitive, false) {
				return
			}
			at := v.Block.DefRange()
			f := newFinding(at, "var."+want.Name, "var.%s is not marked sensitive, so Terraform plans print the bootstrap data, "+
				"including the token for joining the cluster", want.Name)
			if in.needsInsensitive(want.Name) {
				out.Report(withFix(f, "set sensitive = true in the variable block and in each output that reads the variable, and keep the variable out of for_each", nil))
				return
			}
			edits := fix.AddArgument(in.fileOf(at), v.Block, "sensitive", "true")
			if v.Sensitive != nil {
				edits = in.replaceEdits(v.Sensitive.Expr.Range(), "true")
			}
			out.Report(withFix(f, "set sensitive = true in the variable block", edits))
		}),
	}
}

const inputSensitiveFails = `-- module/variables.tf --
variable "bootstrap_data" { type = string }
`

const inputSensitivePasses = `-- module/variables.tf --
variable "bootstrap_data" { type = string }
-- module/variables_override.tf --
variable "bootstrap_data" { sensitive = true }
`
