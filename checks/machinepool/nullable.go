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
			Title: "kubernetes_version rejects null",
			Why: "A pool without a version passes null. With nullable = false that fails the plan, or silently becomes the default where " +
				"there is one.",
			Fix:    "Remove nullable = false.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: inputNullableFails},
			Passes: model.Example{Args: lintArgs, Files: inputNullablePasses},
		},
		Check: eachInput(func(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
			if !want.Nullable || boolArgument(v.Nullable, true) {
				return
			}
			at := v.Nullable.NameRange
			f := newFinding(at, "var."+want.Name, "%s rejects null, which the root module passes for a pool without a version", want.Name)
			out.Report(withFix(f, "remove nullable = false", fix.RemoveArgument(in.fileOf(at), v.Nullable)))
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
