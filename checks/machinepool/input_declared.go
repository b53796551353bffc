package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputRequired() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/required", Severity: model.Error,
			Title:  "A contract input is not declared",
			Why:    "The generated root module passes every input of the contract; an argument that the module does not declare fails the plan.",
			Fix:    "Declare the variable, even if the module does not use it.",
			Source: "CAPTF MachinePool role, Inputs; tfcapi-lint input/required",
			Fails:  model.Example{Args: lint, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Inputs {
				if want.Name != contract.Tags && in.Module.Variable(want.Name) == nil {
					out.Report(missingInput(in, want, "contract input %s is not declared: the root module passes it, and the plan fails", want.Name))
				}
			}
		},
	}
}

const inputRequiredFails = `-- module/variables.tf --
variable "replicas" {
  type = number
}
`

func inputTagsDeclared() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/tags-declared", Severity: model.Error,
			Title:  "captf_tags is not declared",
			Why:    "The root module passes tags that identify the owner of each cloud resource. The plan fails if the variable is not declared.",
			Fix:    "Declare captf_tags as map(string) and apply it to every taggable resource.",
			Source: "CAPTF MachinePool role, Minimal skeleton; tfcapi-lint input/tags-declared",
			Fails:  model.Example{Args: lint, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			want, known := in.Contract.Input(contract.Tags)
			if known && in.Module.Variable(want.Name) == nil {
				out.Report(missingInput(in, want, "%s is not declared: every module must accept the contract's tags", want.Name))
			}
		},
	}
}

func inputTagsUnused() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/tags-unused", Severity: model.Warning,
			Title: "captf_tags is not applied to any resource",
			Why: "The tags identify the owner of a cloud resource, for cleanup and cost tracking. Using them only in an output, a validation or an " +
				"unused local tags nothing.",
			Fix:    "Apply var.captf_tags to every taggable resource, and to the instances that the group launches.",
			Source: "tfcapi-lint input/tags-unused",
			Fails:  model.Example{Args: lint, Files: inputTagsUnusedFails},
			Passes: model.Example{Args: lint, Files: inputTagsUnusedPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			v := in.Module.Variable(contract.Tags)
			if v == nil || in.used(contract.Tags) {
				return
			}
			f := found(v.Block.DefRange(), "var."+v.Name, "%s is not applied to any resource, so the module's resources cannot be identified in the account", v.Name)
			out.Report(cure(f, "apply the tags to every taggable resource", nil))
		},
	}
}

const inputTagsUnusedFails = `-- module/main.tf --
variable "captf_tags" {
  type = map(string)
}
locals {
  tags = var.captf_tags # nothing reads it
}
resource "aws_launch_template" "lt" {
  name_prefix = "pool-"
}
`

const inputTagsUnusedPasses = `-- module/main.tf --
variable "captf_tags" {
  type = map(string)
}
locals {
  tags = merge(var.captf_tags, { team = "a" })
}
resource "aws_launch_template" "lt" {
  name_prefix = "pool-"
  tags        = local.tags
}
`
