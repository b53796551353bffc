package machinepool

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleImport() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/import", Severity: model.Error,
			Title:  "The module imports a resource",
			Why:    "Import blocks are allowed only in a root module. In a child module, init fails.",
			Fix:    "Delete the block, and import existing resources manually.",
			Source: "measured with Terraform 1.11",
			Fails:  model.Example{Args: lintArgs, Files: moduleImportFails},
		},
		Check: forbidStateBlocks("", func(m *module.Module) []*hclsyntax.Block { return m.Imports }, "a module must not have an import block"),
	}
}

const moduleImportFails = `-- module/main.tf --
variable "machinepool_name" { type = string }
import {
  to = terraform_data.pool
  id = "pool"
}
`
