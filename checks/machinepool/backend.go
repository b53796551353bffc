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
			Why: "The generated root module owns the state. A backend in a child module causes only a warning, so it is easy to miss, and it stores " +
				"state elsewhere when the module is run directly.",
			Fix:    "Delete the block.",
			Source: "tfcapi-lint module/backend",
			Fails:  model.Example{Args: lintArgs, Files: moduleBackendFails},
		},
		Check: forbidStateBlocks("terraform.", func(m *module.Module) []*hclsyntax.Block { return m.Settings.Backends }, "a module must not configure a backend"),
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
