package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func moduleConfigurationAliases() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/configuration-aliases", Severity: model.Error,
			Title:  "The module requires a provider configuration from its caller",
			Why:    "The generated root module passes no providers, so init fails with a missing provider configuration.",
			Fix:    "Configure the second provider inside the module with an alias.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleConfigurationAliasesFails},
			Passes: model.Example{Args: lintArgs, Files: moduleConfigurationAliasesPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, p := range in.Module.Settings.RequiredProviders {
				if len(p.Aliases) > 0 {
					f := newFinding(p.AliasesRange, "required_providers."+p.Name, "%s has configuration_aliases, but the generated root module passes no providers: init fails", p.Name)
					out.Report(withAdvice(f, "configure the provider inside the module"))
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
