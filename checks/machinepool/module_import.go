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
			Title: "The module has an import block",
			Why: "The Cluster API Terraform provider (CAPTF) calls your module from a root module that it generates. Terraform allows import " +
				"blocks only in a root module, so terraform init fails and the pool cannot be created or updated.",
			Fix:    "Delete the import block from the module. If you need to adopt an existing resource, import it into the state manually.",
			Source: "measured with Terraform 1.11",
			Fails:  model.Example{Args: lintArgs, Files: moduleImportFails},
		},
		Check: forbidStateBlocks("", func(m *module.Module) []*hclsyntax.Block { return m.Imports }, "the module must not have an import block"),
	}
}

const moduleImportFails = `-- module/main.tf --
variable "machinepool_name" { type = string }
import {
  to = terraform_data.pool
  id = "pool"
}
`
