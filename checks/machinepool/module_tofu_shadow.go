package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleTofuShadow() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/tofu-shadow", Severity: model.Warning,
			Title: "OpenTofu and Terraform read different declarations from the module's files",
			Why: "If a module has a .tofu file and a .tf file of the same name, OpenTofu reads only the .tofu file. Terraform never reads .tofu " +
				"files. The module can therefore work with one of the two programs and be wrong with the other.",
			Fix:    "Keep only one set of files. If you need both, run lint twice: once with --runtime terraform and once with --runtime opentofu.",
			Source: "tfcapi-lint module/tofu-shadow",
			Fails:  model.Example{Args: lintArgs, Files: moduleTofuShadowFails},
			Passes: model.Example{Args: lintArgs, Files: moduleTofuShadowPasses},
		},
		Check: checkTofuShadow,
	}
}

func checkTofuShadow(in *Input, out *model.Sink) {
	terraform, tofu := in.Module, in.Other
	if in.Module.Runtime == module.OpenTofu {
		terraform, tofu = in.Other, in.Module
	}
	if terraform == nil || tofu == nil || !hasTofuFiles(tofu) {
		return
	}
	forTerraform, forTofu := normalizedDeclarations(terraform), normalizedDeclarations(tofu)
	var addresses []string
	for address := range forTerraform {
		addresses = append(addresses, address)
	}
	for address := range forTofu {
		addresses = append(addresses, address)
	}
	slices.Sort(addresses)
	for _, address := range slices.Compact(addresses) {
		terraformDecl, inTerraform := forTerraform[address]
		tofuDecl, inTofu := forTofu[address]
		switch {
		case !inTofu:
			out.Report(newFinding(terraformDecl.at, address, "%s exists only for Terraform, because OpenTofu reads the .tofu file of the same name "+
				"instead of this file", address))
		case !inTerraform:
			out.Report(newFinding(tofuDecl.at, address, "%s exists only for OpenTofu, because Terraform does not read .tofu files", address))
		case terraformDecl.text != tofuDecl.text:
			f := newFinding(tofuDecl.at, address, "%s is declared differently in the .tofu and .tf files, "+
				"so the module can behave differently with OpenTofu and with Terraform", address)
			f.Related = []model.Related{relatedPosition(terraformDecl.at, address, "Terraform reads this declaration")}
			out.Report(f)
		}
	}
}

func hasTofuFiles(m *module.Module) bool {
	return slices.ContainsFunc(m.Files, func(f *module.File) bool {
		return strings.HasSuffix(f.Name, ".tofu") || strings.HasSuffix(f.Name, ".tofu.json")
	})
}

const moduleTofuShadowFails = `-- module/main.tf --
locals {
  size = 1
}
-- module/main.tofu --
locals {
  size = 2
}
`

const moduleTofuShadowPasses = `-- module/main.tf --
locals {
  size = 1
}
-- module/main.tofu --
locals {
  size = 1 # only the comment differs
}
`
