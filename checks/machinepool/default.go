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
			Title: "A contract input has a default",
			Why: "The root module always sets every input, so a default never applies and only hides a mistake. Null is allowed where the contract " +
				"passes null: kubernetes_version, and captf_cluster_outputs with null or {}.",
			Fix:    "Remove the default.",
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
	f := newFinding(v.Default.NameRange, "var."+want.Name, "%s has a default: the root module always sets it, so a default only hides a mistake", want.Name)
	if want.Default == contract.NoDefault {
		out.Report(withFix(f, "remove the default", fix.RemoveArgument(in.fileOf(v.Default.NameRange), v.Default)))
		return
	}
	f.Message = want.Name + " has a default other than null: the root module passes null where there is no value, and never leaves it out"
	out.Report(withFix(f, "use null", in.replaceEdits(v.Default.Expr.Range(), "null")))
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
