package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func moduleConfigurationAliases() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/configuration-aliases", Severity: model.Error,
			Title: "The module requires a provider configuration from its caller",
			Why: "configuration_aliases requires the caller of a module to pass in a provider configuration. The Cluster API Terraform provider " +
				"(CAPTF) calls your module from a generated root module that passes no providers. terraform init therefore fails with a missing " +
				"provider configuration.",
			Fix:    "Remove configuration_aliases, and add a provider block with that alias to the module itself.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleConfigurationAliasesFails},
			Passes: model.Example{Args: lintArgs, Files: moduleConfigurationAliasesPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, p := range in.Module.Settings.RequiredProviders {
				if len(p.Aliases) > 0 {
					f := newFinding(p.AliasesRange, "required_providers."+p.Name, "provider %s has configuration_aliases, "+
						"but the Cluster API Terraform provider passes no provider configurations to the module, so terraform init fails", p.Name)
					out.Report(withAdvice(f, "remove configuration_aliases, and declare a provider block with that alias inside the module"))
				}
			}
		},
	}
}

const moduleConfigurationAliasesFails = `-- module/main.tf --
terraform {
  required_providers {
    aws = {
      source                = "hashicorp/aws"
      configuration_aliases = [aws.images]
    }
  }
}
`

const moduleConfigurationAliasesPasses = `-- module/main.tf --
terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 5.60"
    }
  }
}
provider "aws" {
  alias  = "images"
  region = "eu-west-1"
}
`
