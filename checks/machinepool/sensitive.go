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
			Title:  "bootstrap_data is not marked sensitive",
			Why:    "The bootstrap data contains a join token. Unless it is marked sensitive, plans print it in every job's log.",
			Fix:    "Set sensitive = true on the variable.",
			Source: "CAPTF MachinePool role, Minimal skeleton; tfcapi-lint input/sensitive",
			Fails:  model.Example{Args: lintArgs, Files: inputSensitiveFails},
			Passes: model.Example{Args: lintArgs, Files: inputSensitivePasses},
		},
		Check: eachInput(func(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
			if !want.Sensitive || boolArgument(v.Sensitive, false) {
				return
			}
			at := v.Block.DefRange()
			f := newFinding(at, "var."+want.Name, "%s is not marked sensitive: plans print the bootstrap payload with its token", want.Name)
			edits := fix.AddArgument(in.fileOf(at), v.Block, "sensitive", "true")
			if v.Sensitive != nil {
				edits = in.replaceEdits(v.Sensitive.Expr.Range(), "true")
			}
			out.Report(withFix(f, "add sensitive = true", edits))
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
