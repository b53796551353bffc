package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputEphemeral() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/ephemeral", Severity: model.Error,
			Title: "An ephemeral variable is used in an argument that Terraform stores",
			Why: "Terraform and OpenTofu do not store the value of an ephemeral variable in plans or in the state. Such a variable may be used " +
				"only in write-only arguments, provider configurations and other ephemeral values. Any other use makes the plan fail.",
			Fix:    "Remove ephemeral = true from the variable block, or use the variable only in write-only arguments.",
			Source: "Terraform and OpenTofu, ephemeral values",
			Fails:  model.Example{Args: lintArgs, Files: inputEphemeralFails},
			Passes: model.Example{Args: lintArgs, Files: inputEphemeralPasses},
		},
		Check: eachInput(func(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
			if !boolArgument(v.Ephemeral, false) {
				return
			}
			view := in.flowOf(want.Name)
			for _, n := range view.Nodes() {
				if stored := storedArgument(view, n, want.Name); stored != "" {
					f := newFindingWithProof(v.Ephemeral.NameRange, "var."+want.Name, n.Written(stored).Steps(),
						"var.%s is ephemeral, but is used in %s of %s, which Terraform stores in the state, so terraform plan fails", want.Name, stored, n.Address())
					out.Report(withFix(f, "remove ephemeral = true from the variable block", fix.RemoveArgument(in.fileOf(v.Ephemeral.NameRange), v.Ephemeral)))
					return
				}
			}
		}),
	}
}

// storedArgument returns an argument of a managed resource that depends on the input and is stored in
// the state, or "".
func storedArgument(view *flow.View, n *flow.Node, input string) string {
	if !n.Managed() {
		return ""
	}
	for _, name := range n.Arguments() {
		if !n.WriteOnly(name) && certainlyDependsOn(view, n.Written(name), input) {
			return name
		}
	}
	return ""
}

const inputEphemeralFails = `-- module/main.tf --
variable "bootstrap_data" {
  type      = string
  sensitive = true
  ephemeral = true
}
resource "terraform_data" "payload" {
  input = var.bootstrap_data
}
`

const inputEphemeralPasses = `-- module/main.tf --
variable "bootstrap_data" {
  type      = string
  sensitive = true
  ephemeral = true
}
variable "payload_version" {
  type    = number
  default = 1
}
resource "aws_ssm_parameter" "payload" {
  name             = "payload"
  type             = "SecureString"
  value_wo         = var.bootstrap_data
  value_wo_version = var.payload_version
}
`
