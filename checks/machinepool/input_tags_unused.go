package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputTagsUnused() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/tags-unused", Severity: model.Warning,
			Title: "var.captf_tags is not applied to any resource",
			Why: "The Cluster API Terraform provider (CAPTF) passes tags in var.captf_tags that identify the cluster and the pool to which a cloud " +
				"resource belongs. Without these tags, you cannot find a pool's resources to track their costs or to clean them up. Using the " +
				"variable only in an output, a validation or an unused local value does not tag anything.",
			Fix:    "Apply var.captf_tags to every resource that supports tags, and to the instances that the scaling group launches.",
			Source: "tfcapi-lint input/tags-unused",
			Fails:  model.Example{Args: lintArgs, Files: inputTagsUnusedFails},
			Passes: model.Example{Args: lintArgs, Files: inputTagsUnusedPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			v := in.Module.Variable(contract.Tags)
			if v == nil || in.usesInput(contract.Tags) {
				return
			}
			f := newFinding(v.Block.DefRange(), "var."+v.Name, "var.%s is not applied to any resource, "+
				"so the module's cloud resources cannot be traced back to their cluster and pool", v.Name)
			out.Report(withAdvice(f, "apply the tags in var.captf_tags to every resource that supports tags"))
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
