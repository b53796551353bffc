package machinepool

import (
	"github.com/zclconf/go-cty/cty"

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
			Fails:  model.Example{Args: lint, Files: inputSensitiveFails},
			Passes: model.Example{Args: lint, Files: inputSensitivePasses},
		},
		Check: eachInput(func(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
			if !want.Sensitive || flag(v.Sensitive, false) {
				return
			}
			at := v.Block.DefRange()
			f := found(at, "var."+want.Name, "%s is not marked sensitive: plans print the bootstrap payload with its token", want.Name)
			edits := fix.AddArgument(in.fileOf(at), v.Block, "sensitive", "true")
			if v.Sensitive != nil {
				edits = in.replace(v.Sensitive.Expr.Range(), "true")
			}
			out.Report(cure(f, "add sensitive = true", edits))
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

func inputDefault() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/default", Severity: model.Warning,
			Title: "A contract input has a default",
			Why: "The root module always sets every input, so a default never applies and only hides a mistake. Null is allowed where the contract " +
				"passes null: kubernetes_version, and captf_cluster_outputs with null or {}.",
			Fix:    "Remove the default.",
			Source: "CAPTF MachinePool role, Minimal skeleton; tfcapi-lint input/default",
			Fails:  model.Example{Args: lint, Files: inputDefaultFails},
			Passes: model.Example{Args: lint, Files: inputDefaultPasses},
		},
		Check: eachInput(checkInputDefault),
	}
}

func checkInputDefault(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
	if v.Default == nil || allowedDefault(want, v) {
		return
	}
	f := found(v.Default.NameRange, "var."+want.Name, "%s has a default: the root module always sets it, so a default only hides a mistake", want.Name)
	if want.Default == contract.NoDefault {
		out.Report(cure(f, "remove the default", fix.RemoveArgument(in.fileOf(v.Default.NameRange), v.Default)))
		return
	}
	f.Message = want.Name + " has a default other than null: the root module passes null where there is no value, and never leaves it out"
	out.Report(cure(f, "use null", in.replace(v.Default.Expr.Range(), "null")))
}

func allowedDefault(want contract.Input, v *module.Variable) bool {
	value, ok := constant(v.Default)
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

func inputNullable() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/nullable", Severity: model.Warning,
			Title: "kubernetes_version rejects null",
			Why: "A pool without a version passes null. With nullable = false that fails the plan, or silently becomes the default where " +
				"there is one.",
			Fix:    "Remove nullable = false.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: inputNullableFails},
			Passes: model.Example{Args: lint, Files: inputNullablePasses},
		},
		Check: eachInput(func(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
			if !want.Nullable || flag(v.Nullable, true) {
				return
			}
			at := v.Nullable.NameRange
			f := found(at, "var."+want.Name, "%s rejects null, which the root module passes for a pool without a version", want.Name)
			out.Report(cure(f, "remove nullable = false", fix.RemoveArgument(in.fileOf(at), v.Nullable)))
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
