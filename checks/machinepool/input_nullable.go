package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputNullable() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/nullable", Severity: model.Warning,
			Title: "The variable kubernetes_version does not accept null",
			Why: "If a MachinePool has no Kubernetes version, the Cluster API Terraform provider (CAPTF) passes null in var.kubernetes_version. " +
				"With nullable = false, Terraform then fails the plan, or silently uses the variable's default if it has one.",
			Fix:    "Remove nullable = false from the variable block.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: inputNullableFails},
			Passes: model.Example{Args: lintArgs, Files: inputNullablePasses},
		},
		Check: eachInput(func(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
			if !want.Nullable || boolArgument(v.Nullable, true) {
				return
			}
			at := v.Nullable.NameRange
			f := newFinding(at, "var."+want.Name, "var.%s does not accept null, but the Cluster API Terraform provider passes null if the MachinePool has "+
				"no Kubernetes version", want.Name)
			out.Report(withFix(f, "remove nullable = false from the variable block", fix.RemoveArgument(in.fileOf(at), v.Nullable)))
		}),
	}
}

const inputNullableFails = `-- module/variables.tf --
variable "kubernetes_version" {
  type     = string
  nullable = false
}
`

const inputNullablePasses = `-- module/variables.tf --
variable "kubernetes_version" {
  type = string
}
variable "replicas" {
  type     = number
  nullable = false
}
`
