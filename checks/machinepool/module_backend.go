package machinepool

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleBackend() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/backend", Severity: model.Error,
			Title: "The module configures a backend",
			Why: "The Cluster API Terraform provider (CAPTF) calls your module from a root module that it generates, and that root module decides " +
				"where the Terraform state is stored. Terraform ignores a backend block in a called module and only prints a warning, which is " +
				"easy to miss. If someone runs your module directly, the backend block stores the state in a different place.",
			Fix:    "Delete the backend block from the module.",
			Source: "tfcapi-lint module/backend",
			Fails:  model.Example{Args: lintArgs, Files: moduleBackendFails},
		},
		Check: forbidStateBlocks("terraform.", func(m *module.Module) []*hclsyntax.Block { return m.Settings.Backends }, "the module must not configure a backend"),
	}
}

const moduleBackendFails = `-- module/main.tf --
variable "machinepool_name" { type = string }
terraform {
  backend "s3" {
    bucket = "states"
  }
}
`
