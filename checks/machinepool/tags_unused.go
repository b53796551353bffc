package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputTagsUnused() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/tags-unused", Severity: model.Warning,
			Title: "captf_tags is not applied to any resource",
			Why: "The tags identify the owner of a cloud resource, for cleanup and cost tracking. Using them only in an output, a validation or an " +
				"unused local tags nothing.",
			Fix:    "Apply var.captf_tags to every taggable resource, and to the instances that the group launches.",
			Source: "tfcapi-lint input/tags-unused",
			Fails:  model.Example{Args: lintArgs, Files: inputTagsUnusedFails},
			Passes: model.Example{Args: lintArgs, Files: inputTagsUnusedPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			v := in.Module.Variable(contract.Tags)
			if v == nil || in.usesInput(contract.Tags) {
				return
			}
			f := newFinding(v.Block.DefRange(), "var."+v.Name, "%s is not applied to any resource, so the module's resources cannot be identified in the account", v.Name)
			out.Report(withAdvice(f, "apply the tags to every taggable resource"))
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
