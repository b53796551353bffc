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
			Title: "The module configures HCP Terraform",
			Why: "The Cluster API Terraform provider (CAPTF) calls your module from a root module that it generates, and that root module decides " +
				"where the Terraform state is stored. Terraform and OpenTofu silently ignore a cloud block in a called module, so the state is " +
				"not stored in HCP Terraform as the block suggests.",
			Fix:    "Delete the cloud block from the module.",
			Source: "tfcapi-lint module/cloud",
			Fails:  model.Example{Args: lintArgs, Files: moduleCloudFails},
		},
		Check: forbidStateBlocks("terraform.", func(m *module.Module) []*hclsyntax.Block { return m.Settings.Clouds }, "the module must not have a cloud block"),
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
