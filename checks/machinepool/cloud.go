package machinepool

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleCloud() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/cloud", Severity: model.Error,
			Title:  "The module configures HCP Terraform",
			Why:    "The generated root module owns the state. Terraform and OpenTofu silently ignore a cloud block in a child module.",
			Fix:    "Delete the block.",
			Source: "tfcapi-lint module/cloud",
			Fails:  model.Example{Args: lintArgs, Files: moduleCloudFails},
		},
		Check: forbidStateBlocks("terraform.", func(m *module.Module) []*hclsyntax.Block { return m.Settings.Clouds }, "a module must not have a cloud block"),
	}
}

const moduleCloudFails = `-- module/main.tf --
variable "machinepool_name" { type = string }
terraform {
  cloud {
    organization = "acme"
  }
}
`
