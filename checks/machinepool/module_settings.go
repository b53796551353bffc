package machinepool

import (
	"cmp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleVersion() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/version", Severity: model.Info,
			Title:  "The module has no required_version",
			Why:    "Without required_version, the module runs with whichever Terraform or OpenTofu version the image has, and may fail partway through.",
			Fix:    "Set required_version.",
			Source: "tfcapi-lint module/version",
			Fails:  model.Example{Args: lint, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			if len(in.Module.Settings.RequiredVersion) == 0 {
				f := found(in.start(), "terraform", "required_version is not set, so any Terraform or OpenTofu version may run the module")
				out.Report(cure(f, "set required_version", nil))
			}
		},
	}
}

func moduleProviderVersion() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/provider-version", Severity: model.Info,
			Title: "A provider has no version constraint",
			Why: "The arguments that replace or roll a resource differ between a provider's major versions. Without a constraint, the module gets " +
				"whichever version the mirror has, and version-dependent rules cannot be evaluated.",
			Fix:    "Constrain the version in required_providers.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: moduleProviderVersionFails},
			Passes: model.Example{Args: lint, Files: moduleConfigurationAliasesPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, p := range unconstrained(in.Module) {
				f := found(p.at, "required_providers."+p.name, "provider %s has no version constraint: what it does differs between major versions", p.name)
				out.Report(cure(f, "constrain the version in required_providers", nil))
			}
		},
	}
}

// providerUse is the first place where a provider is named.
type providerUse struct {
	name string
	at   hcl.Range
}

// unconstrained lists the providers that are required or used without a
// constraint anywhere in the module and the local modules that it calls.
func unconstrained(root *module.Module) []providerUse {
	constrained := map[string]bool{"terraform": true}
	uses := map[string]providerUse{}
	add := func(name string, at hcl.Range) {
		if _, seen := uses[name]; !seen && name != "" {
			uses[name] = providerUse{name, at}
		}
	}
	root.Walk(func(m *module.Module) {
		for _, p := range m.Settings.RequiredProviders {
			constrained[p.Name] = constrained[p.Name] || p.Version != ""
			add(p.Name, p.Range)
		}
		for _, list := range [][]*module.Resource{m.Resources, m.Data, m.Ephemerals} {
			for _, r := range list {
				add(providerName(r), r.Block.DefRange())
			}
		}
	})
	var out []providerUse
	for name, use := range uses {
		if !constrained[name] {
			out = append(out, use)
		}
	}
	slices.SortFunc(out, func(a, b providerUse) int { return cmp.Compare(a.name, b.name) })
	return out
}

// providerName is the local name of a resource's provider.
func providerName(r *module.Resource) string {
	if r.Provider != "" {
		name, _, _ := strings.Cut(r.Provider, ".")
		return name
	}
	name, _, _ := strings.Cut(r.Type, "_")
	return name
}

const moduleProviderVersionFails = `-- module/main.tf --
terraform {
  required_providers {
    aws = {
      source = "hashicorp/aws"
    }
  }
}
`

// stateBlocks refuses blocks that say where the state is.
func stateBlocks(subject string, of func(*module.Module) []*hclsyntax.Block, refusal string) func(*Input, *model.Sink) {
	return eachModule(func(in *Input, m *module.Module, out *model.Sink) {
		for _, b := range of(m) {
			f := found(b.DefRange(), subject+b.Type, "%s: the generated root module owns the state", refusal)
			out.Report(cure(f, "delete the "+b.Type+" block", fix.RemoveBlock(in.fileOf(b.DefRange()), b)))
		}
	})
}

func moduleBackend() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/backend", Severity: model.Error,
			Title: "The module configures a backend",
			Why: "The generated root module owns the state. A backend in a child module causes only a warning, so it is easy to miss, and it stores " +
				"state elsewhere when the module is run directly.",
			Fix:    "Delete the block.",
			Source: "tfcapi-lint module/backend",
			Fails:  model.Example{Args: lint, Files: moduleBackendFails},
		},
		Check: stateBlocks("terraform.", func(m *module.Module) []*hclsyntax.Block { return m.Settings.Backends }, "a module must not configure a backend"),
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

func moduleImport() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/import", Severity: model.Error,
			Title:  "The module imports a resource",
			Why:    "Import blocks are allowed only in a root module. In a child module, init fails.",
			Fix:    "Delete the block, and import existing resources manually.",
			Source: "measured with Terraform 1.11",
			Fails:  model.Example{Args: lint, Files: moduleImportFails},
		},
		Check: stateBlocks("", func(m *module.Module) []*hclsyntax.Block { return m.Imports }, "a module must not have an import block"),
	}
}

const moduleImportFails = `-- module/main.tf --
variable "machinepool_name" { type = string }
import {
  to = terraform_data.pool
  id = "pool"
}
`

func moduleCloud() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/cloud", Severity: model.Error,
			Title:  "The module configures HCP Terraform",
			Why:    "The generated root module owns the state. Terraform and OpenTofu silently ignore a cloud block in a child module.",
			Fix:    "Delete the block.",
			Source: "tfcapi-lint module/cloud",
			Fails:  model.Example{Args: lint, Files: moduleCloudFails},
		},
		Check: stateBlocks("terraform.", func(m *module.Module) []*hclsyntax.Block { return m.Settings.Clouds }, "a module must not have a cloud block"),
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
