package machinepool

import (
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputDefault() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/default", Severity: model.Warning,
			Title: "A variable that the Cluster API Terraform provider always sets has a default",
			Why: "The Cluster API Terraform provider (CAPTF) sets every input variable of its module contract on every apply. Such a variable " +
				"needs no default, and a default can hide a mistake. For example, with nullable = false, Terraform silently uses the default when " +
				"CAPTF passes null. The rule allows two exceptions: kubernetes_version may default to null, and captf_cluster_outputs may default " +
				"to null or {}.",
			Fix: "Remove the default from the variable block. For kubernetes_version and captf_cluster_outputs, you can set default = null " +
				"instead.",
			Source: "CAPTF MachinePool role, Minimal skeleton; tfcapi-lint input/default",
			Fails:  model.Example{Args: lintArgs, Files: inputDefaultFails},
			Passes: model.Example{Args: lintArgs, Files: inputDefaultPasses},
		},
		Check: eachInput(checkInputDefault),
	}
}

func checkInputDefault(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
	if v.Default == nil || allowedDefault(want, v) {
		return
	}
	f := newFinding(v.Default.NameRange, "var."+want.Name, "var.%s has a default but needs none, "+
		"because the Cluster API Terraform provider always sets this variable", want.Name)
	refusesNull := !boolArgument(v.Nullable, true) // Terraform then refuses default = null.
	if want.Default == contract.NoDefault || refusesNull {
		out.Report(withFix(f, "remove the default from the variable block", fix.RemoveArgument(in.fileOf(v.Default.NameRange), v.Default)))
		return
	}
	f.Message = "var." + want.Name + " has a default other than null. The variable needs no such default, " +
		"because the Cluster API Terraform provider always sets it"
	out.Report(withFix(f, "set default = null", in.replaceEdits(v.Default.Expr.Range(), "null")))
}

func allowedDefault(want contract.Input, v *module.Variable) bool {
	value, ok := constantValue(v.Default)
	switch {
	case !ok || want.Default == contract.NoDefault:
		return false
	case value.IsNull():
		return true
	}
	return want.Default == contract.NullOrEmptyDefault && value.RawEquals(cty.EmptyObjectVal)
}

const inputDefaultFails = `-- module/variables.tf --
variable "kubernetes_version" {
  type    = string
  default = "v1.33.0"
}
`

const inputDefaultPasses = `-- module/variables.tf --
variable "kubernetes_version" {
  type    = string
  default = null
}
variable "captf_cluster_outputs" {
  type    = any
  default = {}
}
`
